<script setup lang="ts">
import { EndAnnouncementLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { AnnouncementView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { formatDateTime } from '../../time/format'
import Tag from '../../ui/Tag.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** An announcement, with a form to end it while it is active. */
const { announcement } = defineProps<{ announcement: AnnouncementView; canEnd: boolean }>()
const emit = defineEmits<{ ended: [] }>()
const form = useForm({ draft: `announcement-end ${announcement.announcement_id}`, initial: { text: '' } })

async function end() {
  await form.post(url('/announcements/{announcement_id}/end', announcement), form.values)
  emit('ended')
}
</script>

<template>
  <li class="card">
    <p class="soft">
      <Tag :tone="announcement.ended_at ? undefined : 'wait'">{{ announcement.ended_at ? t.over : t.running }}</Tag>
      {{
        [
          formatDateTime(announcement.made_at),
          announcement.community ? t.sentBy(nameOfCode(announcement.community)) : t.byDistrict,
          ...announcement.places.map(localized),
          t.sent(announcement.persons),
          announcement.public && t.isPublic,
          announcement.without_sms && t.withoutSms,
        ]
          .filter(Boolean)
          .join(' · ')
      }}
    </p>
    <p>{{ announcement.text }}</p>
    <p v-if="announcement.ended_at" class="soft">
      {{ formatDateTime(announcement.ended_at) }} · {{ announcement.ending }}
    </p>
    <AppForm v-else-if="canEnd" class="inline" :form="form" :action="end" :submit-label="t.end" secondary>
      <TextField
        v-model="form.values.text"
        name="text"
        :label="t.ending"
        hide-label
        :placeholder="t.ending"
        v-bind="EndAnnouncementLimits.text"
        required
      />
    </AppForm>
  </li>
</template>

<style scoped>
.card {
  gap: var(--gap-2);
  overflow-wrap: anywhere;
}
</style>
