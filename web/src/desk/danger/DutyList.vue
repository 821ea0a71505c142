<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useQuery } from '../../api/query'
import type { DutyLevel } from '../../api/types'
import { t } from '../../case/alarms/words'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import DutyPhones from './DutyPhones.vue'

// The escalation list: who is alerted, and when, while no rescuer has signed for a danger.

const MAX_LEVELS = 5
const MAX_DELAY_MIN = 120
const LEVEL_GAP_MIN = 15

const dutyListQuery = useQuery(() => '/duty-list')
const savedLevels = computed(() => dutyListQuery.data.value?.levels ?? [])
const candidates = useQuery(() => '/duty-list/candidates').data
const staffOptions = computed(() =>
  candidates.value?.items.map(({ account_id, name }) => ({ value: account_id, label: name })),
)
const canSave = hasRole('inspector') || hasRole('operator')

const form = useForm({ draft: 'duty-list', initial: () => ({ levels: savedLevels.value }) })
const { values } = form
const isChanged = computed(() => JSON.stringify(values.levels) !== JSON.stringify(savedLevels.value))
const isSaved = ref(false)
const hasNobody = (level: DutyLevel) => staffOptions.value?.every(({ value }) => !level.accounts.includes(value))
// A stored draft may hold null for an unedited list.
watchEffect(() => {
  if (!values.levels) form.reset()
})

function addLevel() {
  const longestDelay = Math.max(0, ...values.levels.map(level => level.after_min))
  values.levels.push({ after_min: Math.min(MAX_DELAY_MIN, longestDelay + LEVEL_GAP_MIN), accounts: [] })
}

async function save() {
  await form.post('/duty-list', { levels: values.levels })
  await dutyListQuery.refresh()
  isSaved.value = true
}
</script>

<template>
  <Frame :title="t.dutyList">
    <PageLayout :heading="t.dutyList" narrow>
      <template #meta>{{ t.dutyHow }} {{ canSave ? '' : t.dutyEditors }}</template>
      <AppForm :form="form" :action="save">
        <Listing :query="dutyListQuery" :empty="false" empty-text="">
          <fieldset
            v-for="(level, index) in values.levels"
            :key="index"
            class="card"
            :disabled="!canSave || form.busy"
            :aria-label="t.level(index + 1)"
          >
            <h3>{{ t.level(index + 1) }}</h3>
            <TextField
              :id="`after-${index}`"
              v-model="level.after_min"
              :label="t.afterMinutes"
              type="number"
              min="5"
              :max="MAX_DELAY_MIN"
              required
            />
            <ChoiceField
              v-model="level.accounts"
              label=""
              :options="staffOptions ?? []"
              :hint="hasNobody(level) ? t.everyInspector : ''"
              list
            />
            <div v-if="canSave && values.levels.length > 1">
              <button type="button" class="button plain" @click="values.levels.splice(index, 1)">
                {{ t.removeLevel }}
              </button>
            </div>
          </fieldset>
        </Listing>
        <template v-if="canSave && dutyListQuery.data.value" #buttons>
          <button class="button main" :disabled="!isChanged || form.busy">{{ t.save }}</button>
          <button v-if="values.levels.length < MAX_LEVELS" type="button" class="button" @click="addLevel">
            {{ t.addLevel }}
          </button>
          <button v-if="isChanged" type="button" class="button plain" @click="form.reset()">{{ t.discard }}</button>
          <p class="soft" role="status">
            <template v-if="isChanged || isSaved">{{ isChanged ? t.notSaved : t.saved }}</template>
          </p>
        </template>
      </AppForm>
      <DutyPhones />
    </PageLayout>
  </Frame>
</template>
