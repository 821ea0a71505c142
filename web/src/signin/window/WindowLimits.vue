<script setup lang="ts">
import { read } from '../../api/answers'
import { t } from './words'

/** What a window code does not allow, and where to do that instead. */
const codeDelivery = read(() => '/sessions/code-delivery')
</script>

<template>
  <p class="soft">{{ codeDelivery.answer.value?.by_phone ? t.limits : t.limitsWithoutCodes }}</p>
</template>
