<script setup lang="ts">
import { communities } from '../../district/names'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { account, isOffered } from '../../session/session'
import { t } from './words'

/** Lets district staff choose whose register they browse. */
const community = defineModel<string>({ required: true })
</script>

<template>
  <div v-if="!account?.community">
    <select v-model="community" class="input" :aria-label="t.community">
      <PlaceOptions :places="communities.filter(isOffered)" />
    </select>
  </div>
</template>
