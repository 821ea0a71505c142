<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { CaseView } from '../../api/types'
import { adviceFor } from '../../danger/advice'
import { isLiveDanger, isPossibleDanger, lacksPlace } from '../../danger/state'
import type { Entry } from '../../storage/store'
import Emergency from '../../ui/Emergency.vue'
import { words } from '../../words/words'
import { t } from './words'

/** Safety advice and emergency numbers. Shown for a danger, and for an unsent or spoken report that could be one. */
const { entry, view } = defineProps<{ entry: Entry | undefined; view: CaseView | null }>()
const emit = defineEmits<{ placeFilled: [isFilled: boolean] }>()

const AskPlace = defineAsyncComponent(() => import('../../case/steps/AskPlace.vue'))
const DangerQuestion = defineAsyncComponent(() => import('../../case/danger/DangerQuestion.vue'))

const advice = computed(() => adviceFor(view?.danger_kinds ?? entry?.dangerKinds))
const isUnsent = computed(() => !!entry && entry.state !== 'arrived')
const hasRecording = computed(() => view?.unheard || entry?.attachments.some(({ type }) => type.startsWith('audio/')))
</script>

<template>
  <Emergency v-if="isUnsent" :advice="advice" :calm="!entry?.body.danger" :reason="words.dangerUnsent" />
  <DangerQuestion
    v-else-if="view && isPossibleDanger(view)"
    :of="view.case_id"
    :denied="!!view.danger_denied"
    :advice="advice"
  />
  <Emergency v-else-if="view ? isLiveDanger(view) : entry?.isDanger" :advice="advice" :reason="words.dangerHeard" />
  <Emergency v-else-if="hasRecording" :advice="advice" calm :reason="t.unheard" />
  <AskPlace
    v-if="view && isLiveDanger(view) && !view.danger_denied"
    :of="view.case_id"
    :is-missing="lacksPlace(view)"
    @filled="emit('placeFilled', $event)"
  />
</template>
