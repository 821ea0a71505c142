<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import type { DutyLevel } from '../../api/types'
import { t } from '../../case/alarms/words'
import { draft } from '../../forms/legacyDraft'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'

/** Who is woken, and when, while no rescuer has signed for a danger. */
const [MOST_LEVELS, LATEST_MIN, STEP_MIN] = [5, 120, 15]

const saved = read(() => '/duty-list', { isPrivate: true })
const candidates = read(() => '/duty-list/candidates', { isPrivate: true }).answer
const form = draft<{ levels: DutyLevel[] | null }>('duty-list', { levels: null }, [])
const edit = form.fields
const levels = computed({
  get: () => edit.value.levels ?? saved.answer.value?.levels ?? [],
  set: changed => (edit.value = { levels: changed }),
})
const canSave = hasRole('inspector') || hasRole('operator')

const change = (level: DutyLevel, changes: Partial<DutyLevel>) =>
  (levels.value = levels.value.map(each => (each === level ? { ...each, ...changes } : each)))
const setMinutes = (level: DutyLevel, { target }: Event) =>
  change(level, { after_min: Number((target as HTMLInputElement).value) })
const toggle = (level: DutyLevel, id: string) =>
  change(level, {
    accounts: level.accounts.includes(id) ? level.accounts.filter(each => each !== id) : [...level.accounts, id],
  })
const isEmpty = ({ accounts }: DutyLevel) => candidates.value?.items.every(each => !accounts.includes(each.account_id))

function add() {
  const last = Math.max(...levels.value.map(each => each.after_min))
  levels.value = [...levels.value, { after_min: Math.min(LATEST_MIN, last + STEP_MIN), accounts: [] }]
}

const saving = useAction()
const isSaved = ref(false)
const save = () =>
  saving.run(async () => {
    await api.post('/duty-list', { levels: levels.value })
    await saved.refresh()
    form.clear()
    isSaved.value = true
  })
</script>

<template>
  <Frame :title="t.dutyList">
    <form class="stack" @submit.prevent="save">
      <h2>{{ t.dutyList }}</h2>
      <p class="soft">{{ t.dutyHow }} {{ canSave ? '' : t.dutyEditors }}</p>
      <Listing :reading="saved" :empty="false" nothing="">
        <fieldset v-for="(level, at) in levels" :key="at" class="card" :disabled="!canSave || saving.busy" :aria-label="t.level(at + 1)">
          <h3>{{ t.level(at + 1) }}</h3>
          <div class="field">
            <label :for="`after-${at}`">{{ t.afterMinutes }}</label>
            <input :id="`after-${at}`" :value="level.after_min || ''" class="input" type="number" min="5" :max="LATEST_MIN" required @input="setMinutes(level, $event)">
          </div>
          <label v-for="{ account_id: id, name } in candidates?.items" :key="id" class="tick"><input type="checkbox" :checked="level.accounts.includes(id)" @change="toggle(level, id)"><span>{{ name }}</span></label>
          <p v-if="isEmpty(level)" class="soft">{{ t.everyInspector }}</p>
          <div v-if="canSave && levels.length > 1"><button type="button" class="button plain" @click="levels = levels.filter(each => each !== level)">{{ t.removeLevel }}</button></div>
        </fieldset>
        <div v-if="canSave" class="wrap">
          <button class="button main" :disabled="!edit.levels || saving.busy">{{ t.save }}</button>
          <button v-if="levels.length < MOST_LEVELS" type="button" class="button" @click="add">{{ t.addLevel }}</button>
          <button v-if="edit.levels" type="button" class="button plain" @click="form.clear()">{{ t.discard }}</button>
          <p class="soft" role="status">{{ edit.levels ? t.notSaved : isSaved ? t.saved : '' }}</p>
        </div>
        <ErrorMessage :error="saving.error" />
      </Listing>
    </form>
  </Frame>
</template>

<style scoped>
form {
  max-width: 44rem;
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-4);
}
</style>
