<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { AnnounceLimits } from '../../api/lengths'
import type { AnnouncementPreview } from '../../api/types'
import { communities, nameOfCode, readNames } from '../../district/names'
import { draft } from '../../forms/legacyDraft'
import { isOffered, places } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import { usePageClass } from '../../ui/pageClass'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'
import Announcement from './Announcement.vue'
import { t } from './words'

/** 通知: one text for everybody who lives in some places. The button says how many they are. */
const TYPING_MS = 300
const form = draft('announcement', { places: [] as string[], text: '', danger: false, public: true }, [])
const fields = form.fields
const earlier = read(() => '/announcements')
const preview = ref<AnnouncementPreview | null>(null)
const previewed = ref('')
const recipients = ref(0)
const sending = useAction()
void readNames()

const choices = computed(() =>
  [...places.value, ...communities.value].filter(isOffered).map(each => ({
    key: each.code,
    name: nameOf(each),
    hint: each.tier === 'building' ? nameOfCode(each.parent) : '',
  })),
)

const isWarningShortened = computed(
  () => fields.value.danger && (preview.value?.wechat_shortened || preview.value?.sms_changes?.includes('length')),
)
const smsChanges = computed(() => preview.value?.sms_changes?.filter(each => each !== 'length' || !fields.value.danger))

watch(
  () => fields.value.places,
  () => (preview.value = null),
)
watch(
  fields,
  ({ places: where, text, danger }, _, onCleanup) => {
    const body = { places: where, text, danger }
    if (!body.places.length) return
    let isCurrent = true
    const timer = setTimeout(() => {
      api.post('/announcements/preview', body).then(
        found => isCurrent && ([preview.value, previewed.value] = [found, text.trim()]),
        error => (sending.error = errorMessage(error)),
      )
    }, TYPING_MS)
    onCleanup(() => {
      isCurrent = false
      clearTimeout(timer)
    })
  },
  { deep: true },
)

const send = () =>
  sending.run(async () => {
    recipients.value = (await api.post('/announcements', fields.value)).persons
    form.clear()
    await earlier.refresh()
  })

usePageClass('has-sticky-buttons')
</script>

<template>
  <Frame :title="t.title">
    <article class="page">
      <header>
        <h2>{{ t.title }}</h2>
        <p class="soft">{{ t.how }}</p>
      </header>
      <form @submit.prevent="send">
        <div class="field">
          <label for="places">{{ t.places }}</label>
          <PickField id="places" v-model="fields.places" :label="t.places" :items="choices" several />
        </div>
        <div class="field">
          <label for="text">{{ t.text }}</label>
          <textarea id="text" v-model="fields.text" class="input" :readonly="sending.busy" rows="3" v-bind="AnnounceLimits.text" required aria-describedby="text-how" />
          <p id="text-how" class="soft">{{ t.textHow }}</p>
        </div>
        <label class="tick"><input v-model="fields.danger" type="checkbox"><span>{{ t.danger }}<small class="soft">{{ t.dangerHow }}</small></span></label>
        <label class="tick"><input v-model="fields.public" type="checkbox"><span>{{ t.public }}<small class="soft">{{ t.publicHow }}</small></span></label>
        <ErrorMessage :error="sending.error" />
        <div class="last">
          <button class="button main" :disabled="sending.busy || (preview?.persons === 0 && !fields.public) || !fields.places.length">{{ t.send(preview?.persons ?? 0) }}</button>
          <p role="status">{{ recipients && !fields.places.length ? t.sent(recipients) : '' }}</p>
        </div>
      </form>
      <section class="beside card">
        <div>
          <h3>{{ t.preview }}</h3>
          <p v-if="preview" class="audience">{{ t.audience(preview.households, preview.persons) }}</p>
          <p v-else class="soft">{{ t.choose }}</p>
          <p v-if="preview?.unreached" class="soft">{{ t.unreached(preview.unreached) }}</p>
        </div>
        <template v-for="channel in (['sms', 'wechat'] as const)" :key="channel">
          <div v-if="fields.text && preview?.[channel]"><p class="soft">{{ t[channel] }}</p><p class="shown">{{ preview[channel] }}</p></div>
          <p v-else-if="fields.text && preview?.[channel] === '' && previewed">{{ t.fixedWords[channel] }}</p>
        </template>
        <p v-if="isWarningShortened" role="status"><strong>{{ t.warningShortened }}</strong></p>
        <p v-for="each in smsChanges" :key="each" class="soft">{{ t.smsChanges[each] }}</p>
        <p v-if="preview?.not_before">{{ t.notBefore(formatDateTime(preview.not_before)) }}</p>
      </section>
      <section class="history">
        <h3>{{ t.earlier }}</h3>
        <Listing :reading="earlier" :empty="!earlier.answer.value?.items.length" :nothing="t.none">
          <ul><Announcement v-for="each in earlier.answer.value?.items" :key="each.announcement_id" :shown="each" @ended="earlier.refresh" /></ul>
        </Listing>
      </section>
    </article>
  </Frame>
</template>

<style scoped>
@media (max-width: 59.99rem) {
  header {
    padding-top: var(--gap-4);
  }
}
.last {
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
