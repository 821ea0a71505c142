<script setup lang="ts">
import { computed } from 'vue'
import { useQuery, refreshAll } from '../../api/query'
import type { CaseSummary, CaseView, RefuseCase } from '../../api/types'
import CategoryFinder from '../../pickers/CategoryFinder.vue'
import { ActionForm } from '../../steps/lazyForm'
import Finder from '../../ui/Finder.vue'
import Sheet from '../../ui/Sheet.vue'
import { named } from '../../words/words'
import { t as tableWords } from '../cases/words'
import type { DialogName } from './choices'
import { leadOptions } from './leads'
import MainCaseForm from './MainCaseForm.vue'
import MergeSelection from './MergeSelection.vue'
import MergeWarnings from './MergeWarnings.vue'
import QuestionForm from './QuestionForm.vue'
import RefusalForm from './RefusalForm.vue'
import { useTriage } from './state'
import { t } from './words'

/**
 * The dialogs for deciding on a report. The model is the name of the open dialog. `leadless` is the chosen category,
 * if the dispatcher still has to choose its lead department.
 */
const { leadless } = defineProps<{ view: CaseView | undefined; leadless: string }>()
const dialog = defineModel<DialogName | null>({ required: true })
const emit = defineEmits<{ classify: [category: string] }>()
const { queue, decisions, merge } = useTriage()

const departments = useQuery(() => '/reference/departments').data
const firstTarget = computed(() => decisions.targets[0])
const leads = computed(() =>
  leadOptions(departments.value?.items ?? [], firstTarget.value?.departments ?? [], !leadless),
)

const close = () => (dialog.value = null)
const sheetProps = (name: DialogName) => ({ modelValue: dialog.value === name, 'onUpdate:modelValue': close })

function classify(category: string) {
  close()
  emit('classify', category)
}

function setLead(option: { key: string; name: string }) {
  decisions.lead = option.key ? option : undefined
  if (leadless) classify(leadless)
  else close()
}

function refuse(body: RefuseCase) {
  close()
  decisions.decide('refusal', body, t.done.refusal())
}

function askReporter(question: string) {
  close()
  decisions.decide('question', { question }, t.done.question())
}

function mergeInto(main: CaseSummary) {
  close()
  merge.into(main, main)
}

function finishSplit() {
  close()
  decisions.notify(t.isSplit)
  refreshAll()
}
</script>

<template>
  <Sheet v-bind="sheetProps('category')" :title="t.choose">
    <CategoryFinder :label="t.category" :departments="departments?.items ?? []" @chosen="classify" />
  </Sheet>
  <Sheet v-bind="sheetProps('lead')" :title="t.chooseLead">
    <p v-if="leadless">{{ t.askLead }}</p>
    <Finder
      :items="leads"
      :first="firstTarget?.street_office ? [firstTarget.street_office] : []"
      :label="tableWords.columns.department"
      @chosen="setLead"
    />
  </Sheet>
  <Sheet v-bind="sheetProps('refusal')" :title="t.refuse"><RefusalForm @refuse="refuse" /></Sheet>
  <Sheet v-bind="sheetProps('question')" :title="t.ask">
    <QuestionForm :case-id="firstTarget?.case_id ?? ''" @ask="askReporter" />
  </Sheet>
  <Sheet v-bind="sheetProps('mainCase')" :title="t.findMain">
    <MainCaseForm v-if="firstTarget" :except="firstTarget.case_id" @merge="mergeInto" />
  </Sheet>
  <Sheet v-bind="sheetProps('split')" :title="t.split">
    <p>{{ view?.text }}</p>
    <ActionForm v-if="view" :view="view" step="split" @done="finishSplit" @cancel="close" />
  </Sheet>
  <Sheet :model-value="!!merge.unconfirmed" :title="t.merge" @update:model-value="merge.unconfirmed = undefined">
    <MergeWarnings
      v-if="merge.unconfirmed"
      :differences="merge.unconfirmed.differences"
      :left-out="merge.unconfirmed.leftOut"
      :outliers="merge.unconfirmed.outliers"
      :merge-count="merge.unconfirmed.reports.length"
      @merge="merge.send(merge.unconfirmed.main, merge.unconfirmed.reports)"
    />
  </Sheet>
  <Sheet
    :model-value="!!merge.previewedReports"
    :title="t.mergeSelected"
    @update:model-value="merge.previewedReports = undefined"
  >
    <MergeSelection
      v-if="merge.previewedReports"
      :reports="merge.previewedReports"
      :name-of="code => named(queue.names, code)"
      @merge="merge.send"
    />
  </Sheet>
</template>
