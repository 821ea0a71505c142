<script setup lang="ts">
import type { ErrandVersionView } from '../../api/types'
import { nameOfDweller } from '../../care/dwellers'
import { t } from '../../care/round/words'
import { formatFullDate } from '../../time/format'
import type { Known } from './errand'

/** Who has authorised what, and the papers that were received. */
defineProps<{ of: Known | ErrandVersionView }>()
</script>

<template>
  <dl class="card">
    <div v-if="of.principal"><dt class="soft">{{ t.whoSigns }}</dt><dd>{{ nameOfDweller(of.principal) }}</dd></div>
    <div><dt class="soft">{{ t.scope }}</dt><dd>{{ of.errand.scope }}</dd></div>
    <div><dt class="soft">{{ t.deputy }}</dt><dd>{{ of.errand.deputy }}</dd></div>
    <div><dt class="soft">{{ t.until }}</dt><dd>{{ formatFullDate(of.due_on) }}</dd></div>
    <div v-if="of.errand.originals.length"><dt class="soft">{{ t.originals }}</dt><dd v-for="each in of.errand.originals" :key="each">{{ each }}</dd></div>
    <div v-if="of.errand.copies.length"><dt class="soft">{{ t.copies }}</dt><dd v-for="each in of.errand.copies" :key="each">{{ each }}</dd></div>
    <div v-if="of.errand.office"><dt class="soft">{{ t.office }}</dt><dd>{{ of.errand.office }}</dd></div>
  </dl>
</template>

<style scoped>
dl {
  gap: var(--gap-3);
}
</style>
