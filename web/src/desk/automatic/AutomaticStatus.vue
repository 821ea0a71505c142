<script setup lang="ts">
import { useQuery } from '../../api/query'
import { t } from './words'

// Tells the triage desk that automatic dispatch is on, or has stopped by itself.

const setting = useQuery(() => '/automatic-dispatch', { canWait: true }).data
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
