<script setup lang="ts">
import { computed } from 'vue'
import { ConveneAssemblyLimits as limits } from '../../../api/lengths'
import type { Counts } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import CheckboxField from '../../../forms/CheckboxField.vue'
import TextField from '../../../forms/TextField.vue'
import { contradictsRegister, hasTooFewRepresentatives, toCounts, type ManualCounts, type Electorate } from './entitled'
import { eligibleCount, quorum, ruleCode } from './quorum'

/** Shows the register's number of eligible voters, and lets the user override it with a reason. */
const props = defineProps<{ electorate: Electorate; registered: Counts | null }>()
const manual = defineModel<ManualCounts>({ required: true })

const isManual = computed(() => manual.value.isTyped || !props.registered)
const counts = computed(() => (isManual.value ? toCounts(props.electorate, manual.value) : props.registered!))
const needsReason = computed(() => !!props.registered && contradictsRegister(counts.value, props.registered))

function prefillFromRegister() {
  const { n: voters, m: members, reps } = props.registered!
  Object.assign(manual.value, { number: reps ?? voters, officers: members ? members - reps! : '' })
}
</script>

<template>
  <template v-if="registered">
    <p>
      {{
        registered.m
          ? t.inRegister(registered.reps!, registered.m - registered.reps!)
          : t.onRoster(registered.n!, electorate)
      }}
    </p>
    <CheckboxField v-model="manual.isTyped" :label="t.typeOther" @change="prefillFromRegister" />
  </template>
  <p v-else class="soft">{{ electorate === 'representatives' ? t.noRegister : t.noRoster }}</p>
  <template v-if="isManual">
    <TextField v-model="manual.number" :label="t.numberOf[electorate]" type="number" min="1" required />
    <TextField
      v-if="electorate === 'representatives'"
      v-model="manual.officers"
      :label="t.officers"
      type="number"
      min="0"
      required
    />
  </template>
  <template v-if="needsReason">
    <TextField
      v-model="manual.reason"
      name="counts_reason"
      :label="t.whyOther"
      rows="2"
      required
      v-bind="limits.counts_reason"
    />
    <CheckboxField v-model="manual.confirmed" :label="t.confirmOther" required />
  </template>
  <p v-if="hasTooFewRepresentatives(electorate, manual, registered)" class="fault">{{ t.fewRepresentatives }}</p>
  <p v-else-if="eligibleCount(counts)" role="status">
    {{ t.entitled(eligibleCount(counts), quorum(ruleCode(electorate), counts), electorate) }} {{ t.published }}
  </p>
</template>
