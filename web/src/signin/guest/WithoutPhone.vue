<script setup lang="ts">
import { attempt } from '../../api/action'
import { enterAsGuest } from './session'
import { t } from './words'

/** Lets somebody who is asked to sign in go on as a guest with a lookup code. */
const sending = attempt()
</script>

<template>
  <div class="stack">
    <button type="button" class="button" :disabled="sending.busy" @click="sending.run(enterAsGuest)">{{ t.resume }}</button>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
  </div>
</template>
