<script setup lang="ts">
import { watch } from 'vue'
import { useQuery } from '../../api/query'
import { MINUTE_MS, useNow } from '../../time/clock'
import { t } from './words'

// Tells the triage desk that automatic dispatch is on, or has stopped by itself.

const { data: setting, refresh } = useQuery(() => '/automatic-dispatch', { canWait: true })
// Poll, because the server sends no event when automatic dispatch stops.
watch(useNow(MINUTE_MS), () => {
  if (setting.value?.enabled && !document.hidden) void refresh()
})
</script>

<template>
  <p v-if="setting?.fell_back" class="fault" role="status">
    {{ t.fellBack }}
    <a href="/desk/automatic">{{ t.review }}</a>
  </p>
  <p v-else-if="setting?.enabled" class="soft">
    <a href="/desk/automatic">{{ t.title }}</a>
    · {{ t.on(setting.precision_percent) }}
  </p>
</template>
