<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, Conclusion, ProceedingView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import CaseSheet from '../proceedings/CaseSheet.vue'
import type { CasePersons } from '../proceedings/persons'
import { t as shared } from '../proceedings/words'
import { t } from './words'

/** Prints the written agreement, the record of an oral one, or the notice that there is none (人民调解法 26 to 33). */
const props = defineProps<{
  view: ProceedingView
  caseView: CaseView
  persons: CasePersons
  mediatorName: string
  conclusion: Conclusion
  text: string
  /** The mediator's statement. Every party keeps this sheet, so it never has the words of the report. */
  facts: string
}>()

/** Only the community has a people's mediation committee, whose titles and legal effects a bureau cannot claim. */
const isCommunity = computed(() => props.conclusion.department === 'COM')
const wording = computed(() => ({ ...t.sheet, ...(!isCommunity.value && t.bureauSheet) }))
const kind = computed(() => {
  if (props.conclusion.finding === 'agreed_in_writing') return 'written'
  return props.conclusion.finding === 'agreed_orally' ? 'oral' : 'ended'
})
/** Parties who are not on record get empty rows, to be filled in by hand. */
const parties = computed(() => {
  const named = props.view.proceeding.persons?.filter(({ part }) => part === 'party') ?? []
  return Array.from({ length: Math.max(named.length, 2) }, (_, index) =>
    props.persons.items?.find(({ person_id }) => person_id === named[index]?.person_id),
  )
})
const issuer = computed(() => {
  const { department } = props.conclusion
  return isCommunity.value ? t.sheet.committee(nameOfCode(props.caseView.community)) : nameOfCode(department)
})
const signers = computed(() => [
  ...(kind.value === 'written' ? parties.value.map((_, index) => t.party(index)) : []),
  t.mediator,
])
</script>

<template>
  <CaseSheet
    :title="wording[kind]"
    :number="caseView.number"
    :issuer="issuer"
    :issued-on="conclusion.on"
    :signers="signers"
    :prepare="persons.load"
  >
    <table>
      <thead>
        <tr>
          <th>{{ t.sheet.party }}</th>
          <th>{{ t.sheet.name }}</th>
          <th>{{ t.sheet.address }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(party, index) in parties" :key="index">
          <td>{{ t.party(index) }}</td>
          <td>{{ party?.name }}</td>
          <td>{{ party?.address }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="mediatorName">{{ t.mediatedBy(mediatorName) }}</p>
    <template v-if="facts || kind !== 'ended'">
      <h2>{{ shared.facts }}</h2>
      <p :class="{ blank: !facts }">{{ facts }}</p>
    </template>
    <h2>{{ kind === 'ended' ? t.sheet.reason(shared.findings[conclusion.finding]) : t.sheet.terms }}</h2>
    <p>{{ text }}</p>
    <p v-if="kind === 'ended'">{{ t.options }}</p>
    <template v-else>
      <p>{{ kind === 'written' ? wording.writtenEffect : t.sheet.oralEffect }}</p>
      <p>{{ wording.court }}</p>
    </template>
  </CaseSheet>
</template>

<style scoped>
h2 {
  margin-top: 6mm;
  font-size: 12pt;
  break-after: avoid;
}
/* Room to state the facts by hand. */
.blank {
  height: 24mm;
}
</style>
