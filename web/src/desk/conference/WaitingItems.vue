<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { AgendaItem, MeetingReceipt, ProblemSummary } from '../../api/types'
import { hasRole } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { Referred } from '../cockpit/recurring/lazyReferred'
import Agenda from './Agenda.vue'
import { t } from './words'

const ActionForm = defineAsyncComponent(() => import('../../steps/ActionForm.vue'))

/** Lists the cases that await a meeting, with the form to convene one. */
defineProps<{ items: AgendaItem[]; problems: ProblemSummary[] }>()
const emit = defineEmits<{ convened: [id: string] }>()
const isConvening = ref(false)
const onConvened = (receipt: unknown) => emit('convened', (receipt as MeetingReceipt).meeting_id)
</script>

<template>
  <PageLayout :heading="t.waiting" wide-rail>
    <template #above>
      <span class="soft">{{ t.items(items.length + problems.length) }}</span>
    </template>
    <p v-if="!items.length && !problems.length" class="soft" data-empty>{{ t.none }}</p>
    <Agenda v-else :items="items" />
    <Referred v-if="problems.length" :problems="problems" />
    <template v-if="hasRole('dispatcher')" #rail>
      <div class="stack">
        <ActionForm
          v-if="isConvening"
          :view="{}"
          step="convene_meeting"
          @done="onConvened"
          @cancel="isConvening = false"
        />
        <template v-else>
          <button type="button" class="button main" @click="isConvening = true">{{ t.convene }}</button>
          <p class="soft">{{ t.conveneHow }}</p>
        </template>
      </div>
    </template>
  </PageLayout>
</template>
