<script setup lang="ts">
import type { HelpRequestView } from '../../../api/types'
import CallInDanger from '../../../case/centre/CallInDanger.vue'
import { hasRole } from '../../../session/session'
import { isPast } from '../../../time/clock'
import { formatDateTime } from '../../../time/format'
import Sheet from '../../../ui/Sheet.vue'
import Tag from '../../../ui/Tag.vue'
import { useChosenRow } from '../../chosenRow'
import { formatBuilding } from '../labels'
import HelpForm from './HelpForm.vue'
import { t } from './words'

/** An incident's homes that need help, with what the dispatchers have done for each. */
const props = defineProps<{ requests: readonly HelpRequestView[] }>()
const emit = defineEmits<{ changed: [] }>()

const chosen = useChosenRow(() => props.requests, 'case_id')
const placeOf = ({ address, grid, building }: HelpRequestView) => address || formatBuilding(grid, building)

function finish() {
  chosen.value = undefined
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>{{ t.title }}</h2>
    <ul tabindex="0" :aria-label="t.title">
      <li v-for="each in requests" :key="each.case_id">
        <a :href="`/cases/${each.case_id}`">{{ placeOf(each) }}</a>
        <p class="user-text">{{ each.text }}</p>
        <p class="soft">
          {{
            [formatDateTime(each.raised_at), each.said_yes && t.saidYes, each.is_on_roll_call ? t.listed : t.unlisted]
              .filter(Boolean)
              .join(' · ')
          }}
        </p>
        <p v-for="(decision, index) in each.decisions" :key="index" class="wrap">
          <span class="soft">{{ formatDateTime(decision.at) }}</span>
          <a v-if="decision.danger_id" :href="`/cases/${decision.danger_id}`">{{ t.madeDanger }}</a>
          <span class="user-text">{{ decision.text }}</span>
        </p>
        <p class="wrap">
          <Tag v-if="each.due_at" :tone="isPast(each.due_at) ? 'late' : 'wait'">
            {{ t.waitsUntil(formatDateTime(each.due_at)) }}
          </Tag>
          <button v-if="hasRole('dispatcher')" type="button" class="button plain" @click="chosen = each">
            {{ each.due_at ? t.handle : t.handleAgain }}
          </button>
        </p>
      </li>
    </ul>
    <Sheet v-if="chosen" model-value :title="placeOf(chosen)" @update:model-value="chosen = undefined">
      <p class="user-text">{{ chosen.text }}</p>
      <CallInDanger v-if="chosen.due_at" :of="chosen.case_id" />
      <HelpForm :case-id="chosen.case_id" @done="finish" />
    </Sheet>
  </section>
</template>

<style scoped>
ul {
  max-height: 32rem;
  overflow-y: auto;
}
li {
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
</style>
