<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api } from '../../api/client'
import { AnnounceLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { useSearch } from '../../api/search'
import { communities, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import NumberWarning from '../../forms/NumberWarning.vue'
import TextField from '../../forms/TextField.vue'
import { toPlaceItem } from '../../pickers/placeItems'
import { consumePrefill } from '../../place/prefill'
import { isOffered, places } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import { usePageClass } from '../../ui/pageClass'
import AnnouncementCard from './AnnouncementCard.vue'
import { t } from './words'

/** Sends an announcement (通知) to all residents of the selected places, for the district or for a `community`. */
const props = defineProps<{ community?: string }>()
const DEBOUNCE_MS = 300
const form = useForm({
  draft: 'announcement',
  initial: { places: [] as string[], text: '', danger: false, public: true, without_sms: false },
})
const { values } = form
Object.assign(values, consumePrefill())
const announcementsQuery = useQuery(() => '/announcements')
const previewRequest = computed(() => ({
  places: values.places,
  text: values.text,
  danger: values.danger,
  without_sms: values.without_sms,
}))
const { data: preview, error: previewError } = useSearch(
  () => (values.places.length ? JSON.stringify(previewRequest.value) : ''),
  loadPreview,
  DEBOUNCE_MS,
)
const hasAudience = computed(() => values.places.length > 0 && (values.public || preview.value?.persons !== 0))
const recipientCount = ref(0)
void readNames()

const ownGrids = computed(() => places.value.filter(each => each.parent === props.community).map(each => each.code))
const isInReach = ({ code, parent }: { code: string; parent?: string | null }): boolean =>
  !props.community || [code, parent].includes(props.community) || ownGrids.value.includes(parent ?? '')
const placeOptions = computed(() =>
  [...places.value, ...communities.value].filter(isOffered).filter(isInReach).map(toPlaceItem),
)

const isWarningShortened = computed(
  () => values.danger && (preview.value?.wechat_shortened || preview.value?.sms_changes?.includes('length')),
)
/** How the text is altered for SMS, apart from what `isWarningShortened` already reports. */
const smsChanges = computed(() => preview.value?.sms_changes?.filter(each => each !== 'length' || !values.danger))

watch(
  () => values.places.join(),
  () => (preview.value = null),
)

async function loadPreview() {
  const hasText = !!values.text.trim()
  return { ...(await api.post('/announcements/preview', previewRequest.value)), hasText }
}

async function send() {
  recipientCount.value = (await form.post('/announcements', values)).persons
  void announcementsQuery.refresh()
}

usePageClass('has-sticky-buttons')
</script>

<template>
  <PageLayout :heading="t.title" narrow wide-rail :rail-label="t.preview">
    <template #meta>{{ t.how }}</template>
    <div>
      <p v-if="community" class="soft">{{ t.dangerElsewhere }}</p>
      <p v-else>
        <a href="/desk/incidents">{{ t.asIncident }}</a>
      </p>
    </div>
    <AppForm :form="form" :action="send">
      <FormField id="places" name="places" :label="t.places">
        <PickField id="places" v-model="values.places" :label="t.places" :items="placeOptions" several />
      </FormField>
      <TextField
        id="text"
        v-model="values.text"
        name="text"
        :label="t.text"
        :hint="t.textHow"
        rows="3"
        v-bind="AnnounceLimits.text"
        required
      />
      <NumberWarning v-if="values.public" :texts="[values.text]" />
      <CheckboxField v-if="community" v-model="values.without_sms" :label="t.withoutSms" :hint="t.withoutSmsHow" />
      <CheckboxField v-else v-model="values.danger" :label="t.danger" :hint="t.dangerHow" />
      <CheckboxField v-model="values.public" :label="t.public" :hint="t.publicHow" />
      <div class="last">
        <button class="button main" :disabled="form.busy || !hasAudience">{{ t.send(preview?.persons ?? 0) }}</button>
        <p role="status">{{ recipientCount && !values.places.length ? t.sent(recipientCount) : '' }}</p>
      </div>
    </AppForm>
    <PageSection :heading="t.earlier">
      <Listing :query="announcementsQuery" :empty="!announcementsQuery.data.value?.items.length" :empty-text="t.none">
        <ul>
          <AnnouncementCard
            v-for="announcement in announcementsQuery.data.value?.items"
            :key="announcement.announcement_id"
            :announcement="announcement"
            :can-end="!announcement.incident_id && (!community || !!announcement.community)"
            @ended="announcementsQuery.refresh"
          />
        </ul>
      </Listing>
    </PageSection>
    <slot />
    <template #rail>
      <section class="stack">
        <div>
          <h3>{{ t.preview }}</h3>
          <ErrorMessage :error="previewError" />
          <p v-if="preview" class="audience">{{ t.audience(preview.households, preview.persons) }}</p>
          <p v-else class="soft">{{ t.choose }}</p>
          <p v-if="preview?.unreached" class="soft">{{ t.unreached(preview.unreached) }}</p>
        </div>
        <template v-if="preview?.texts_left != null">
          <p v-if="(preview.texts ?? 0) > preview.texts_left" role="status">
            <strong>{{ t.overAllowance }}</strong>
          </p>
          <p class="soft">{{ t.texts(preview.texts ?? 0, preview.texts_left) }}</p>
        </template>
        <template v-for="channel in ['sms', 'wechat'] as const" :key="channel">
          <div v-if="values.text && preview?.[channel]">
            <p class="soft">{{ t[channel] }}</p>
            <p class="shown">{{ preview[channel] }}</p>
          </div>
          <p v-else-if="values.text && preview?.[channel] === '' && preview.hasText">{{ t.fixedWords[channel] }}</p>
        </template>
        <p v-if="isWarningShortened" role="status">
          <strong>{{ t.warningShortened }}</strong>
        </p>
        <p v-for="change in smsChanges" :key="change" class="soft">{{ t.smsChanges[change] }}</p>
        <p v-if="preview?.not_before">{{ t.notBefore(formatDateTime(preview.not_before)) }}</p>
      </section>
    </template>
  </PageLayout>
</template>

<style scoped>
.last {
  order: 1;
  display: flex;
  align-items: center;
  gap: var(--gap-4);
}
.audience {
  font-size: var(--size-xl);
  font-weight: 650;
}
.shown {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--rounder);
  background: var(--river-pale);
  overflow-wrap: anywhere;
  white-space: pre-line;
}
ul {
  display: grid;
  gap: var(--gap-3);
}
</style>
