<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { DangerTrial } from '../../api/types'
import { t } from '../../case/alarms/words'
import { draft } from '../../forms/legacyDraft'
import { useChoice } from '../../router/choice'
import { categories, isOffered, hasRole } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf, words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows, { type Row } from '../Rows.vue'
import { findIncompleteLine, parseRulesForm, toRulesForm, type RulesForm } from './rules'

/** The rules by which dangers are recognised: read them, change them, try a sentence, save. */
const SECTIONS = ['lists', 'misspellings', 'context', 'settings'] as const

const { chosen, choose } = useChoice()
const saved = read(() => '/danger-rules', { isPrivate: true })
/** Changes that are not saved yet, and the version that they began with. */
const form = draft<{ typed: RulesForm | null; version: number }>('danger-rules', { typed: null, version: 0 }, [])
const edit = form.fields
const savedRules = computed(() => saved.answer.value && toRulesForm(saved.answer.value.rules))
const edited = ref<RulesForm | null>(null)
const isChanged = computed(() => JSON.stringify(edited.value) !== JSON.stringify(savedRules.value))
const canSave = hasRole('dispatcher') || hasRole('operator')

watch(
  [() => saved.answer.value?.version, () => edit.value.typed],
  () => (edited.value = edit.value.typed ?? JSON.parse(JSON.stringify(savedRules.value))),
)
watch(
  edited,
  () => {
    if (!savedRules.value || isChanged.value === !!edit.value.typed) return
    edit.value = isChanged.value
      ? { typed: edited.value, version: saved.answer.value!.version }
      : { typed: null, version: 0 }
  },
  { deep: true },
)

const categoryOptions = computed(() =>
  categories.value
    .filter(each => each.parent && isOffered(each))
    .map(each => ({ key: each.code, name: nameOf(each), hint: '' })),
)
const rows = computed<Row[]>(() => [
  ...(edited.value?.rules ?? []).map((each, at) => ({
    key: `${at + 1}`,
    name: each.name || t.newRule,
    hint: categoryOptions.value.find(({ key }) => key === each.category[0])?.name ?? '',
  })),
  ...SECTIONS.map(key => ({ key, name: t.sections[key], hint: '' })),
])
const currentKey = computed(() => chosen.value || '1')
const rule = computed(() => edited.value?.rules[Number(currentKey.value) - 1])

function addRule() {
  edited.value!.rules.unshift({ name: t.newRule, category: [], lines: '' })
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

const sentence = ref('')
const trial = shallowRef<DangerTrial>()
const trying = useAction()
const tryIt = () =>
  trying.run(
    async () => (trial.value = await api.post('/danger-rules/trial', { text: sentence.value, rules: validatedRules() })),
  )

const saving = useAction()
const isSaved = ref(false)
watch([sentence, edited], () => ([trial.value, trying.error, saving.error] = [undefined, '', '']), { deep: true })
const save = () =>
  saving.run(async () => {
    await api.post('/danger-rules', { rules: validatedRules() }, { headers: { 'If-Match': `"v${edit.value.version}"` } })
    await saved.refresh()
    form.clear()
    isSaved.value = true
  })

const standing = computed(() => {
  const { version, saved_at: at } = saved.answer.value!
  return [isSaved.value && t.saved, t.inForce(t.version(version), at ? formatDateTime(at) : '')]
    .filter(Boolean)
    .join(' ')
})

function discard() {
  saving.error = ''
  form.clear()
}

const earlier = ref(1)
const load = () =>
  saving.run(async () => {
    const { rules } = await api.get(url('/danger-rules', { number: earlier.value }))
    edit.value = { typed: toRulesForm(rules), version: saved.answer.value!.version }
  })
</script>

<template>
  <Panes :title="t.rules" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <div class="tools">
        <h2>{{ t.rules }}</h2>
        <p class="soft">{{ t.rulesHow }}</p>
        <button v-if="edited && canSave" type="button" class="button" @click="addRule">{{ t.add }}</button>
      </div>
      <p v-if="!edited" class="aside" role="status">{{ saved.problem.value ? errorMessage(saved.problem.value) : words.loading }}</p>
      <Rows v-else :rows="rows" :chosen="currentKey" @choose="choose" />
    </template>

    <article v-if="edited" class="rules">
      <form class="trial" @submit.prevent="tryIt">
        <label for="sentence">{{ t.trial }}</label>
        <input id="sentence" v-model="sentence" class="input" :readonly="saving.busy" required autocomplete="off" :placeholder="t.trialHow">
        <button class="button" :disabled="trying.busy">{{ t.tryIt }}</button>
        <p v-if="trying.error" class="fault" role="alert">{{ trying.error }}</p>
        <p v-else role="status"><template v-if="trial">{{ !trial.danger ? t.noDanger : trial.rule ? t.byRule(trial.rule, trial.words!) : t.byExamples(trial.words!) }} {{ trial.danger && !trial.certain ? t.asksReporter : '' }}</template></p>
      </form>

      <form @submit.prevent="save">
        <fieldset :disabled="!canSave">
          <template v-if="rule">
            <div class="field"><label for="name">{{ t.name }}</label><input id="name" v-model="rule.name" class="input" :readonly="saving.busy"></div>
            <div class="field"><label for="category">{{ t.category }}</label><PickField id="category" v-model="rule.category" :label="t.category" :items="categoryOptions" /></div>
            <div class="field">
              <label for="lines">{{ t.lines }}</label>
              <ul id="lines-how" class="soft"><li v-for="each in t.linesHow" :key="each">{{ each }}</li><li>{{ t.listsKnown(parseRulesForm(edited).lists.map(({ name }) => name)) }}</li></ul>
              <textarea id="lines" v-model="rule.lines" class="input" :readonly="saving.busy" rows="12" aria-describedby="lines-how" />
            </div>
            <div><button type="button" class="button" @click="edited.rules.splice(Number(currentKey) - 1, 1)">{{ t.remove }}</button></div>
          </template>
          <div v-else-if="currentKey === 'lists' || currentKey === 'misspellings'" class="field">
            <label for="words">{{ t.sections[currentKey] }}</label>
            <p class="soft">{{ t.sectionsHow[currentKey] }}</p>
            <textarea id="words" v-model="edited[currentKey]" class="input" :readonly="saving.busy" rows="18" />
          </div>
          <template v-else-if="currentKey === 'context'">
            <div v-for="(label, name) in t.context" :key="name" class="field">
              <label :for="name">{{ label }}</label>
              <textarea :id="name" v-model="edited.context[name]" class="input" :readonly="saving.busy" rows="3" />
            </div>
          </template>
          <template v-else>
            <label class="tick"><input v-model="edited.examples" type="checkbox"><span>{{ t.examples }}<small class="soft">{{ t.examplesHow }}</small></span></label>
            <div class="field"><label for="other">{{ t.otherCategory }}</label><PickField id="other" v-model="edited.category" :label="t.otherCategory" :items="categoryOptions" /></div>
            <div class="field">
              <label for="earlier">{{ t.earlier }}</label>
              <div class="buttons">
                <select id="earlier" v-model="earlier" class="input"><option v-for="each in saved.answer.value?.latest" :key="each" :value="each">{{ t.version(each) }}</option></select>
                <button type="button" class="button" @click="load">{{ t.load }}</button>
              </div>
            </div>
          </template>
        </fieldset>
        <div class="buttons saving">
          <ErrorMessage :error="saving.error" />
          <template v-if="canSave && isChanged">
            <button class="button main" :disabled="saving.busy">{{ t.save }}</button>
            <button type="button" class="button" @click="discard">{{ t.discard }}</button>
          </template>
          <p class="soft" role="status">{{ isChanged ? t.notSaved : standing }}</p>
        </div>
      </form>
    </article>
  </Panes>
</template>

<style scoped>
.rules,
form,
fieldset {
  display: grid;
  gap: var(--gap-4);
}
.rules {
  max-width: 60rem;
  padding: var(--gap-6) var(--gap-4);
}
.trial {
  gap: var(--gap-2);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--sunk);
  grid-template-columns: minmax(0, 1fr) auto;
}
.trial label,
.trial p {
  font-weight: 600;
  grid-column: 1 / -1;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
}
.saving {
  position: sticky;
  bottom: 0;
  padding-block: var(--gap-2);
  background: var(--paper);
}
.saving .fault {
  width: 100%;
}
.buttons select {
  width: auto;
}
</style>
