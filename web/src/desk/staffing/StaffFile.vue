<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { ListedPerson, ListedStaff } from '../../api/types'
import { canPrint, canDownload } from '../../lib/capabilities'
import PrintButton from '../../print/PrintButton.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { localized } from '../../words/words'
import { isLocalhostLink } from '../../lib/links'
import { loadPlaces, loadStaff, unprintedSlips, staff } from '../accounts/staff'
import { t as frameWords } from '../frame/words'
import ImportFlow from '../imports/flow/ImportFlow.vue'
import { buildUpload, isSettled, type ImportSource } from '../imports/flow/source'
import RowQuestions from '../imports/flow/RowQuestions.vue'
import { t as flowWords } from '../imports/flow/words'
import { t as accounts } from '../words'
import InvitationSlips from './InvitationSlips.vue'
import { discardSlips, issueSlips, issuing, progressText, STAFFING_TIMEOUT_S } from './issuing'
import { needsFirstPassword, wasMailed, restoreOutcomes } from './slips'
import StaffPreview from './StaffPreview.vue'
import UnlistedPosts from './UnlistedPosts.vue'
import { t } from './words'

/** Creates accounts from a staff list: preview the file, import it, then print the invitation slips. */
const emit = defineEmits<{ saved: [] }>()

const source = shallowRef<ImportSource>()
const staffList = shallowRef<ListedStaff>()
const postsToEnd = ref<string[]>([])
/** The questions of this file's previews. They stay on the page once answered, so that an answer can be changed. */
const questions = shallowRef<ListedStaff['faults']>([])
const presentRows = ref<number[]>([])
const separateRows = ref<number[]>([])
const hasNewAnswers = ref(false)
const isImported = ref(false)
const wasPrinted = ref(false)
const includesMailed = ref(false)
const uploading = useAction()
const loading = useAction()

const describeRow = (each: ListedStaff['faults'][number]): string =>
  `${t.row(each.row)} ${each.display_name} · ${localized(each)}`
const countOutcome = (outcome: ListedPerson['outcome']) =>
  staffList.value?.people.filter(each => each.outcome === outcome).length ?? 0
const newCount = computed(() => countOutcome('new'))
const extendedCount = computed(() => countOutcome('extended'))
const knownCount = computed(() => countOutcome('known'))
const questionsAbout = (...codes: string[]) =>
  questions.value.filter(each => codes.includes(each.code)).map(each => ({ row: each.row, label: describeRow(each) }))
const warnings = computed(() => staffList.value?.warnings?.filter(each => each.code !== 'same_name'))
const changeCount = computed(() => (isImported.value ? 0 : newCount.value + extendedCount.value))
const endedPostCount = computed(
  () => staffList.value?.people.flatMap(each => each.unlisted ?? []).filter(each => each.ended).length,
)
const mailedCount = computed(() => staffList.value?.people.filter(each => each.mailed).length)
const accountsWithoutSlip = computed(() =>
  (staff.value ?? []).filter(
    each => needsFirstPassword(each) && !unprintedSlips.value.some(slip => slip.account_id === each.account_id),
  ),
)
const needsSlip = (person: ListedPerson): boolean =>
  accountsWithoutSlip.value.some(each => each.account_id === person.account_id)
const knownWithoutSlipCount = computed(
  () => staffList.value?.people.filter(each => each.outcome !== 'new' && needsSlip(each)).length,
)
const mailedWithoutSlipCount = computed(() => accountsWithoutSlip.value.filter(wasMailed).length)
const accountsToInvite = computed(() =>
  accountsWithoutSlip.value.filter(each => includesMailed.value || !wasMailed(each)),
)

async function check(next: ImportSource) {
  source.value = next
  staffList.value = undefined
  postsToEnd.value = []
  presentRows.value = []
  separateRows.value = []
  questions.value = []
  await uploading.run(previewFile)
}

function upload({ dryRun }: { dryRun: boolean }): Promise<ListedStaff> {
  const body = buildUpload(source.value!, {
    dry_run: dryRun,
    ending: postsToEnd.value,
    present_rows: presentRows.value,
    separate_rows: separateRows.value,
  })
  return api.post('/staff-lists', body, { timeoutS: STAFFING_TIMEOUT_S })
}

/** An import of this file got no answer, and may have been carried out. */
let isOutcomeUnknown = false

async function previewFile() {
  const [response] = await Promise.all([upload({ dryRun: true }), loadPlaces({ reload: true }), loading.run(loadStaff)])
  staffList.value = response
  const raised = [...questions.value, ...response.faults, ...(response.warnings ?? [])]
  questions.value = [...new Map(raised.map(each => [`${each.row} ${each.code}`, each])).values()]
  hasNewAnswers.value = false
  postsToEnd.value = []
  isImported.value = isOutcomeUnknown = false
}

async function importFile() {
  const response = await upload({ dryRun: false })
  if (isOutcomeUnknown) await loadStaff()
  staffList.value = isOutcomeUnknown ? restoreOutcomes(response, staffList.value!) : response
  const peopleToInvite = staffList.value.people.filter(
    each => each.outcome === 'new' && !each.mailed && (!isOutcomeUnknown || needsSlip(each)),
  )
  postsToEnd.value = []
  isImported.value = true
  isOutcomeUnknown = false
  await issueSlips(peopleToInvite.map(each => each.account_id!))
  emit('saved')
}

function onImportError(error: unknown) {
  if (isFinalRefusal(error)) return
  isOutcomeUnknown = true
  uploading.error = t.notSure
}

async function reissueSlips() {
  if (confirm(t.reallyAgain(accountsToInvite.value.length)))
    await issueSlips(accountsToInvite.value.map(each => each.account_id))
}

// Slips that are added have not been printed.
watch(unprintedSlips, () => (wasPrinted.value = false))
void loading.run(() => Promise.all([loadStaff(), loadPlaces({ reload: true })]))
</script>

<template>
  <PageLayout :heading="t.title">
    <p v-if="!canPrint">{{ frameWords.openInBrowser }}</p>
    <div class="list">
      <p>
        {{ t.how }}
        <a v-if="canDownload" :href="href('/staff-lists/sample')" download>{{ t.template }}</a>
      </p>
      <p class="soft">{{ t.postsHow }}</p>
      <p class="soft">{{ t.phoneHow }}</p>
      <ImportFlow
        :label="t.file"
        :hint="t.fileHow"
        :field-names="t.fields"
        :source="source"
        :match="staffList?.match"
        :busy="uploading.busy || issuing.busy"
        :error="uploading.error"
        @check="check"
      >
        <template v-if="staffList">
          <p v-if="isImported" role="status">
            {{ t.loaded(newCount, extendedCount) }} {{ endedPostCount ? t.endedPosts(endedPostCount) : '' }}
            {{ mailedCount ? t.mailed(mailedCount) : '' }}
          </p>
          <p v-else role="status">{{ t.preview(newCount, extendedCount, knownCount) }}</p>
          <p v-if="knownWithoutSlipCount">{{ t.knownWaiting(knownWithoutSlipCount) }}</p>
          <p v-if="staffList.faults.length" class="fault">{{ t.faultsBelow(staffList.faults.length) }}</p>
          <p v-for="each in warnings" :key="each.row">{{ describeRow(each) }}</p>
          <RowQuestions
            v-if="!isImported"
            v-model="presentRows"
            :title="t.questions"
            :hint="t.questionsHow"
            :questions="questionsAbout('may_be_gone', 'struck_row')"
            :disabled="uploading.busy"
            @update:model-value="hasNewAnswers = true"
          />
          <RowQuestions
            v-if="!isImported"
            v-model="separateRows"
            :title="t.namesakes"
            :hint="t.namesakesHow"
            :questions="questionsAbout('same_name')"
            :disabled="uploading.busy"
            @update:model-value="hasNewAnswers = true"
          />
          <UnlistedPosts
            v-model="postsToEnd"
            :people="staffList.people"
            :is-imported="isImported"
            :disabled="uploading.busy"
          />
          <button
            v-if="hasNewAnswers"
            type="button"
            class="button main"
            :disabled="uploading.busy"
            @click="uploading.run(previewFile)"
          >
            {{ flowWords.checkAgain }}
          </button>
          <button
            v-else-if="changeCount || postsToEnd.length"
            type="button"
            class="button main"
            :disabled="uploading.busy || issuing.busy"
            @click="uploading.run(importFile, onImportError)"
          >
            {{ postsToEnd.length ? t.loadAndEnd(changeCount, postsToEnd.length) : t.load(changeCount) }}
          </button>
        </template>
      </ImportFlow>
    </div>

    <section
      v-if="unprintedSlips.length || accountsWithoutSlip.length || progressText || issuing.error || loading.error"
    >
      <h3>{{ t.slips }}</h3>
      <ErrorMessage :error="issuing.error || loading.error" />
      <p v-if="progressText" role="status">{{ progressText }}</p>
      <template v-else>
        <template v-if="unprintedSlips.length">
          <p>{{ t.slipsHow }}</p>
          <p v-if="unprintedSlips.some(each => isLocalhostLink(each.link))" class="fault">{{ accounts.localLink }}</p>
          <div>
            <PrintButton class="main" @click="wasPrinted = true">{{ t.print(unprintedSlips.length) }}</PrintButton>
          </div>
          <button v-if="wasPrinted" type="button" class="button" @click="discardSlips">{{ t.printed }}</button>
          <InvitationSlips :slips="unprintedSlips" />
        </template>
        <template v-if="accountsWithoutSlip.length">
          <p>
            {{ t.waiting(accountsWithoutSlip.length) }}
            <span class="soft">{{ t.againHow }}</span>
          </p>
          <label v-if="mailedWithoutSlipCount">
            <input v-model="includesMailed" type="checkbox" />
            {{ t.withMailed(mailedWithoutSlipCount) }}
          </label>
          <button
            v-if="accountsToInvite.length"
            type="button"
            class="button"
            :disabled="issuing.busy"
            @click="reissueSlips"
          >
            {{ t.again(accountsToInvite.length) }}
          </button>
        </template>
      </template>
    </section>
    <StaffPreview v-if="staffList && isSettled(staffList.match)" :list="staffList" />
  </PageLayout>
</template>

<style scoped>
.list,
section {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.page-body > section {
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
</style>
