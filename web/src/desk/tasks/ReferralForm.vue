<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OwnTask } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { t } from './words'

/** Puts a disputed task on the agenda of a joint conference that is not closed. */
const props = defineProps<{ task: OwnTask }>()
const emit = defineEmits<{ done: [] }>()

const agendaQuery = useQuery(() => '/conference/agenda')
const options = computed(() =>
  (agendaQuery.data.value?.meetings ?? [])
    .filter(({ closed_at }) => !closed_at)
    .map(each => ({ value: each.meeting_id, label: `${each.title} · ${formatFullDate(each.held_on)}` })),
)
const form = useForm({ draft: false, initial: { meeting_id: '' } })

async function send() {
  await form.post(url('/tasks/{task_id}/referral', props.task), form.values)
  emit('done')
}
</script>

<template>
  <Listing :query="agendaQuery" :empty="!options.length" :empty-text="t.noMeeting">
    <AppForm
      v-if="options.length"
      :form="form"
      :action="send"
      :submit-label="t.save"
      :disabled="!form.values.meeting_id"
    >
      <ChoiceField
        v-model="form.values.meeting_id"
        name="meeting_id"
        :label="t.meeting"
        :hint="t.referHow"
        :options="options"
        list
      />
    </AppForm>
  </Listing>
</template>
