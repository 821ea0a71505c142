<script setup lang="ts">
import type { ErrandVersionView } from '../../api/types'
import { describeResident } from '../../care/residents'
import { t } from '../../care/round/words'
import { formatFullDate } from '../../time/format'
import type { PartialErrand } from './errand'

/** Who has authorised what, and the papers that were received. */
defineProps<{ version: PartialErrand | ErrandVersionView }>()
</script>

<template>
  <dl class="card">
    <div v-if="version.principal">
      <dt class="soft">{{ t.whoSigns }}</dt>
      <dd>{{ describeResident(version.principal) }}</dd>
    </div>
    <div>
      <dt class="soft">{{ t.scope }}</dt>
      <dd>{{ version.errand.scope }}</dd>
    </div>
    <div>
      <dt class="soft">{{ t.deputy }}</dt>
      <dd>{{ version.errand.deputy }}</dd>
    </div>
    <div>
      <dt class="soft">{{ t.until }}</dt>
      <dd>{{ formatFullDate(version.due_on) }}</dd>
    </div>
    <div v-if="version.errand.originals.length">
      <dt class="soft">{{ t.originals }}</dt>
      <dd v-for="original in version.errand.originals" :key="original">{{ original }}</dd>
    </div>
    <div v-if="version.errand.copies.length">
      <dt class="soft">{{ t.copies }}</dt>
      <dd v-for="copy in version.errand.copies" :key="copy">{{ copy }}</dd>
    </div>
    <div v-if="version.errand.office">
      <dt class="soft">{{ t.office }}</dt>
      <dd>{{ version.errand.office }}</dd>
    </div>
  </dl>
</template>

<style scoped>
dl {
  gap: var(--gap-3);
}
</style>
