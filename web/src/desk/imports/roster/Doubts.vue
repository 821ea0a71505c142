<script setup lang="ts">
import type { ImportQuestions, MisplacedColumn } from '../../../api/types'
import ChoiceField from '../../../forms/ChoiceField.vue'
import { t as importWords } from '../words'
import { t } from './words'

/** Asks about doubtful columns and cells. The model has the answers, by a question's key or by the code of its kind. */
const props = defineProps<{
  doubts: readonly ImportQuestions[]
  misplaced: readonly MisplacedColumn[]
  disabled: boolean
}>()
const emit = defineEmits<{ remap: [columns: Record<string, string>] }>()
const answers = defineModel<Record<string, string>>({ required: true })

const answer = (key: string, value: string) => (answers.value = { ...answers.value, [key]: value })

function answerAll(code: string, value: string) {
  const others = Object.entries(answers.value).filter(([key]) => !key.endsWith(`.${code}`))
  answers.value = { ...Object.fromEntries(others), [code]: value }
}

const readByContent = () =>
  emit('remap', Object.fromEntries(props.misplaced.map(each => [each.looks_like, each.heading])))
</script>

<template>
  <fieldset v-if="misplaced.length" :disabled="disabled">
    <legend>{{ t.misplaced }}</legend>
    <p v-for="each in misplaced" :key="each.field">
      {{ t.looksLike(each.heading, importWords.fields[each.looks_like] ?? each.looks_like) }}
    </p>
    <div class="wrap">
      <button type="button" class="button main" @click="readByContent">{{ t.readSo }}</button>
      <label class="tick">
        <input
          type="checkbox"
          :checked="answers.misplaced_column === 'yes'"
          @change="answer('misplaced_column', answers.misplaced_column === 'yes' ? 'no' : 'yes')"
        />
        <span>{{ t.asHeaded }}</span>
      </label>
    </div>
  </fieldset>
  <fieldset v-for="{ code, count, items } in doubts" :key="code" :disabled="disabled">
    <legend>{{ t.questions[code]?.title }}</legend>
    <p class="soft">{{ t.questions[code]?.hint }}</p>
    <ChoiceField
      v-if="count > 1"
      :model-value="answers[code] ?? ''"
      :label="t.forAll(count)"
      :options="t.questions[code]?.options ?? {}"
      @update:model-value="answerAll(code, $event)"
    />
    <div class="rows">
      <ChoiceField
        v-for="each in items"
        :key="each.key"
        :model-value="answers[each.key] ?? answers[code] ?? ''"
        :label="importWords.mention(each.row, each.name, each.words)"
        :options="t.questions[code]?.options ?? {}"
        @update:model-value="answer(each.key, $event)"
      />
    </div>
    <p v-if="count > items.length">{{ t.moreQuestions(count - items.length) }}</p>
  </fieldset>
</template>

<style scoped>
fieldset:not(.field) {
  display: grid;
  gap: var(--gap-3);
  min-width: 0;
  margin: 0;
  padding: var(--gap-3) var(--gap-4);
  border: 1px solid var(--line);
}
legend {
  font-weight: 650;
}
.rows {
  position: relative;
  display: grid;
  align-items: end;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr));
  max-height: 20rem;
  overflow: auto;
}
</style>
