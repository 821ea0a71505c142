<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CanvassTargetView, CanvassView } from '../../api/types'
import AnswerHistory from '../../care/canvass/AnswerHistory.vue'
import {
  formatProgress,
  formatTerms,
  outcomeName,
  resultName,
  targetName,
  targetPlace,
} from '../../care/canvass/labels'
import { t as shared } from '../../care/canvass/words'
import RegisterLink from '../../district/RegisterLink.vue'
import ActionMenu from '../../ui/ActionMenu.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import { COUNTED, exportPremises, exportTotals, totalRows } from './exporting'
import { t } from './words'

/** A canvass's totals by building, and every answer but a plain "all is well". */
const props = defineProps<{ canvassId: string }>()
const emit = defineEmits<{ changed: []; repeat: [canvass: CanvassView] }>()

const address = () => url('/canvasses/{canvass_id}', { canvass_id: props.canvassId })
const query = useQuery(address)
const canvass = query.data
const action = useAction()
const findings = computed(() =>
  (canvass.value?.targets ?? []).filter(
    ({ result, is_unlisted, answers }) =>
      is_unlisted || (result && result !== 'passed') || answers.some(each => each.note || each.failed.length),
  ),
)

/** Answers may have arrived since the page was opened. */
const exportLatest = (write: typeof exportTotals) =>
  action.run(async () => {
    const latest = await api.get(address())
    query.set(latest)
    await write(latest)
  })

const toggleEnded = (shown: CanvassView) =>
  action.run(async () => {
    const unchecked = shown.remaining + shown.counts.refused
    if (!shown.is_ended && unchecked && !confirm(t.confirmEnd(unchecked))) return
    await api.post(url('/canvasses/{canvass_id}/ending', shown), { reopens: shown.is_ended })
    await query.refresh()
    emit('changed')
  })

const differsFromRegister = ({ premises, is_unlisted, result }: CanvassTargetView) =>
  !!premises && is_unlisted !== (result === 'gone')

const updateRegister = ({ building, premises, is_unlisted }: CanvassTargetView) =>
  action.run(async () => {
    if (is_unlisted) await api.post('/homes/premises', { building, ...premises! })
    else await api.post('/homes/premises/removal', { building, premises_id: premises!.premises_id })
    await query.refresh()
  })
</script>

<template>
  <Listing :query="query" :empty="false" empty-text="">
    <PageLayout v-if="canvass" :heading="canvass.title">
      <template #meta>{{ formatTerms(canvass) }} · {{ formatProgress(canvass) }}</template>
      <p v-if="canvass.is_overdue">{{ t.overdueHow }}</p>
      <template #buttons>
        <button type="button" class="button main" @click="exportLatest(exportTotals)">{{ t.exportTotals }}</button>
        <button
          v-if="canvass.subject === 'premises'"
          type="button"
          class="button"
          @click="exportLatest(exportPremises)"
        >
          {{ t.exportPremises }}
        </button>
        <ActionMenu>
          <a v-if="!canvass.is_ended" class="button" :href="`/canvasses/${canvassId}`">{{ t.enter }}</a>
          <button type="button" class="button" @click="emit('repeat', canvass)">{{ t.again }}</button>
          <button type="button" class="button" @click="toggleEnded(canvass)">
            {{ canvass.is_ended ? t.reopen : t.end }}
          </button>
        </ActionMenu>
      </template>
      <ErrorMessage :error="action.error" />
      <table class="table">
        <thead>
          <tr>
            <th scope="col">{{ t.questions }}</th>
            <th scope="col" class="numeric">{{ shared.results.failed }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(question, index) in canvass.questions" :key="index">
            <th scope="row">{{ question }}</th>
            <td class="numeric">{{ canvass.counts.failed_by_question[index] }}</td>
          </tr>
        </tbody>
      </table>
      <section class="totals" tabindex="0" :aria-label="t.totals">
        <table class="table">
          <thead>
            <tr>
              <th scope="col">{{ shared.building }}</th>
              <th scope="col" class="numeric">{{ t.total }}</th>
              <th v-for="each in COUNTED" :key="each" scope="col" class="numeric">{{ resultName(each, canvass) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="({ name, code, counts }, index) in totalRows(canvass)" :key="index">
              <th scope="row">
                <RegisterLink :building="code">{{ name }}</RegisterLink>
              </th>
              <td class="numeric">{{ counts.total }}</td>
              <td v-for="each in COUNTED" :key="each" class="numeric">{{ counts[each] }}</td>
            </tr>
          </tbody>
        </table>
      </section>
      <h3 v-if="findings.length">{{ t.findings }}</h3>
      <article v-for="target in findings" :key="target.target_id">
        <h4>
          <RegisterLink :person="target.person?.person_id" :household="target.household" :building="target.building">
            {{ targetName(target) }}
          </RegisterLink>
          · {{ outcomeName(target, canvass) }}
        </h4>
        <p class="soft">
          {{ [targetPlace(target), target.is_unlisted && shared.unlisted].filter(Boolean).join(' · ') }}
        </p>
        <AnswerHistory :canvass="canvass" :target="target" />
        <button
          v-if="differsFromRegister(target)"
          type="button"
          class="button"
          :disabled="action.busy"
          @click="updateRegister(target)"
        >
          {{ target.is_unlisted ? t.register : t.unregister }}
        </button>
      </article>
    </PageLayout>
  </Listing>
</template>

<style scoped>
.totals {
  overflow-x: auto;
}
h4 {
  margin: 0;
}
</style>
