<script setup lang="ts">
import { t } from '../../care/updates/words'
import { navigate } from '../../router/router'

/** Leads from a visit to the household's residents, or to an update. The visit stays as a draft. */
const { household } = defineProps<{ household: string }>()
const hasSavedUpdate = !!history.state?.hasSavedUpdate
const open = (page: string) =>
  navigate(`/${page}/${household}`, 'pushState', { visit: location.pathname + location.hash })
</script>

<template>
  <div class="wrap">
    <button type="button" class="button" @click="open('residents')">{{ t.door }}</button>
    <button type="button" class="button" @click="open('updates')">{{ t.handIn }}</button>
    <p v-if="hasSavedUpdate" role="status">{{ t.saved }}</p>
  </div>
</template>
