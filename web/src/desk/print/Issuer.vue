<script setup lang="ts">
import { now } from '../../api/time'
import { nameOfCode } from '../queue/names'
import { fullDate } from '../times'
import { t } from './words'

/** Who posts a sheet, and on which day. */
defineProps<{ community: string }>()
</script>

<template>
  <p>{{ t.by(nameOfCode(community)) }}<br>{{ fullDate(now()) }}</p>
</template>

<style scoped>
p {
  text-align: right;
  break-before: avoid;
}
</style>
