<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { errorMessage } from '../../api/action'
import { isFinalRefusal } from '../../api/call'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../case/alarms/words'
import { selectableCategories } from '../../district/categories'
import { toCategoryItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { useChoice } from '../../router/choice'
import { hasRole } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { findIncompleteLine, parseRulesForm, toRulesForm, type RulesForm } from './rules'

// The editor for the rules that recognise dangers.

const SECTIONS = ['lists', 'misspellings', 'context', 'settings'] as const

const { chosen, choose } = useChoice()
const rulesQuery = useQuery(() => '/danger-rules')
/** The draft holds the edited rules, if they differ from the saved ones, and the version they are based on. */
const form = useForm({ draft: 'danger-rules', initial: { typed: null as RulesForm | null, version: 0 } })
const { values } = form
const savedRules = computed(() => rulesQuery.data.value && toRulesForm(rulesQuery.data.value.rules))
const edited = ref<RulesForm | null>(null)
const isChanged = computed(() => JSON.stringify(edited.value) !== JSON.stringify(savedRules.value))
const canSave = hasRole('dispatcher') || hasRole('operator')

// Edit the draft if there is one, otherwise a copy of the saved rules.
watch(
  [() => rulesQuery.data.value?.version, () => values.typed],
  () => (edited.value = values.typed ?? JSON.parse(JSON.stringify(savedRules.value))),
)
// Start a draft at the first change, and drop it once the rules match the saved ones again.
watch(
  edited,
  () => {
    if (!savedRules.value || isChanged.value === !!values.typed) return
    values.typed = isChanged.value ? edited.value : null
    values.version = isChanged.value ? rulesQuery.data.value!.version : 0
  },
  { deep: true },
)

const categoryOptions = computed(() => toCategoryItems(selectableCategories.value))
const rows = computed<Row[]>(() => [
  ...(edited.value?.rules ?? []).map((each, at) => ({
    key: `${at + 1}`,
    name: each.name || t.newRule,
    hint: categoryOptions.value.find(({ key }) => key === each.category[0])?.name ?? '',
  })),
  ...SECTIONS.map(key => ({ key, name: t.sections[key], hint: '' })),
])
/** A rule's position, from 1, or one of `SECTIONS`. */
const currentKey = computed(() => chosen.value || '1')
const rule = computed(() => edited.value?.rules[Number(currentKey.value) - 1])

function addRule() {
  edited.value!.rules.unshift({ name: t.newRule, category: [], lines: '', public: null })
  choose('1')
}

function validatedRules() {
  const broken = findIncompleteLine(edited.value!)
  if (broken) throw new Error(t.brokenLine(broken))
  if (edited.value!.rules.some(({ name }) => !name.trim())) throw new Error(t.needsName)
  const empty = edited.value!.rules.find(({ lines }) => !lines.trim())
  if (empty) throw new Error(t.needsLines(empty.name))
  return parseRulesForm(edited.value!)
}

const trialForm = useForm({ draft: false, initial: { sentence: '' }, keepValues: true })
const trialResult = ref('')

async function trySentence() {
  const trial = await api.post('/danger-rules/trial', { text: trialForm.values.sentence, rules: validatedRules() })
  const reason = trial.rule ? t.byRule(trial.rule, trial.words!) : t.byExamples(trial.words!)
  const caveat = trial.certain ? '' : t.asksReporter
  trialResult.value = trial.danger ? `${reason} ${caveat}` : t.noDanger
}
watch([trialForm.values, edited], () => (trialResult.value = trialForm.error = form.error = ''), { deep: true })

const isSaved = ref(false)
async function save() {
  try {
    await form.post('/danger-rules', { rules: validatedRules() }, { version: values.version })
  } catch (error) {
    // The usual advice, to submit again, would not help: the draft is still based on the old version.
    throw isFinalRefusal(error) && error.code === 'stale_version' ? new Error(t.changedByColleague) : error
  } finally {
    await rulesQuery.refresh()
  }
  isSaved.value = true
}

const statusText = computed(() => {
  if (isChanged.value || !rulesQuery.data.value) return t.notSaved
  const { version, saved_at: savedAt } = rulesQuery.data.value
  return `${isSaved.value ? t.saved : ''} ${t.inForce(t.version(version), savedAt ? formatDateTime(savedAt) : '')}`
})

const versionToLoad = ref(1)
async function loadVersion() {
  const { rules } = await api.get(url('/danger-rules', { number: versionToLoad.value }))
  Object.assign(values, { typed: toRulesForm(rules), version: rulesQuery.data.value!.version })
  return false // Keeps the form's draft.
}
</script>

<template>
  <Panes :title="t.rules" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <p class="soft">{{ t.rulesHow }}</p>
      <button v-if="edited && canSave" type="button" class="button" @click="addRule">
        <Plus />
        {{ t.add }}
      </button>
    </template>
    <template #list>
      <p v-if="!edited" class="aside" role="status">
        {{ rulesQuery.error.value ? errorMessage(rulesQuery.error.value) : words.loading }}
      </p>
      <Rows v-else :rows="rows" :chosen="currentKey" @choose="choose" />
    </template>

    <PageLayout v-if="edited" narrow>
      <div class="trial card">
        <AppForm :form="trialForm" :action="trySentence" :submit-label="t.tryIt" secondary class="inline">
          <TextField
            id="sentence"
            v-model="trialForm.values.sentence"
            :label="t.trial"
            :placeholder="t.trialHow"
            required
          />
        </AppForm>
        <strong role="status">{{ trialResult }}</strong>
      </div>

      <AppForm :form="form" :action="save">
        <fieldset class="stack" :disabled="!canSave">
          <template v-if="rule">
            <TextField id="name" v-model="rule.name" :label="t.name" />
            <FormField id="category" :label="t.category">
              <PickField id="category" v-model="rule.category" :label="t.category" :items="categoryOptions" />
            </FormField>
            <SelectField id="public" v-model="rule.public" :label="t.readers">
              <option :value="true">{{ t.readByCommunity }}</option>
              <option :value="false">{{ t.readByRescuer }}</option>
              <option :value="null">{{ t.readByDefault }}</option>
            </SelectField>
            <TextField id="lines" v-model="rule.lines" :label="t.lines" rows="12" aria-describedby="lines-how">
              <ul id="lines-how" class="soft">
                <li v-for="tip in t.linesHow" :key="tip">{{ tip }}</li>
                <li>{{ t.listsKnown(parseRulesForm(edited).lists.map(({ name }) => name)) }}</li>
              </ul>
            </TextField>
            <div>
              <button type="button" class="button" @click="edited.rules.splice(Number(currentKey) - 1, 1)">
                {{ t.remove }}
              </button>
            </div>
          </template>
          <TextField
            v-else-if="currentKey === 'lists' || currentKey === 'misspellings'"
            id="words"
            v-model="edited[currentKey]"
            :label="t.sections[currentKey]"
            :hint="t.sectionsHow[currentKey]"
            rows="18"
          />
          <template v-else-if="currentKey === 'context'">
            <TextField
              v-for="(label, name) in t.context"
              :id="name"
              :key="name"
              v-model="edited.context[name]"
              :label="label"
              rows="3"
            />
          </template>
          <template v-else>
            <CheckboxField v-model="edited.examples" :label="t.examples" :hint="t.examplesHow" />
            <FormField id="other" :label="t.otherCategory">
              <PickField id="other" v-model="edited.category" :label="t.otherCategory" :items="categoryOptions" />
            </FormField>
            <SelectField id="earlier" v-model="versionToLoad" :label="t.earlier">
              <option v-for="version in rulesQuery.data.value?.latest" :key="version" :value="version">
                {{ t.version(version) }}
              </option>
            </SelectField>
            <div>
              <button type="button" class="button" @click="form.submit(loadVersion)">{{ t.load }}</button>
            </div>
          </template>
        </fieldset>
        <template #buttons>
          <template v-if="canSave && isChanged">
            <button class="button main" :disabled="form.busy">{{ t.save }}</button>
            <button type="button" class="button" @click="form.reset()">{{ t.discard }}</button>
          </template>
          <p class="soft" role="status">{{ statusText }}</p>
        </template>
      </AppForm>
    </PageLayout>
  </Panes>
</template>

<style scoped>
.trial {
  gap: var(--gap-1);
  background: var(--ground);
}
</style>
