<script setup lang="ts">
import { computed } from 'vue'
import type { DecisionAction } from '../../api/types'
import ActionForm from '../../steps/ActionForm.vue'
import type { View } from '../../steps/form'
import { t as stepWords } from '../../steps/words'
import { formatDateTime } from '../../time/format'
import Lacks from './Lacks.vue'
import { t } from './words'

/** The next step: its day by law, what it still lacks, and its form once it lacks nothing. `form` is that form's name. */
const props = defineProps<{ action: DecisionAction; form: string; view: View }>()
const emit = defineEmits<{ done: [] }>()

/** A notice can be given now; its day is that of what it announces. */
const isNotice = computed(() => props.form.includes('notice'))
const waits = computed(() => !!props.action.lacks?.length || (!!props.action.not_before && !isNotice.value))
</script>

<template>
  <section class="next" :aria-label="t.next">
    <p class="soft">{{ t.next }}</p>
    <h3>{{ stepWords.steps[form] }}</h3>
    <p v-if="action.not_before" class="day">{{ isNotice ? t.noticeFor[form]?.(formatDateTime(action.not_before)) : t.from(formatDateTime(action.not_before)) }}</p>
    <Lacks v-if="action.lacks?.length" :lacks="action.lacks" />
    <p class="soft">{{ stepWords.outcomes[form] }}</p>
    <ActionForm v-if="!waits" :key="`${form} ${view.version}`" :view="view" :step="form" is-fixed @done="emit('done')" />
  </section>
</template>
