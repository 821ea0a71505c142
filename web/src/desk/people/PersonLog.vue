<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CorrectionPage, EarlierValue, PersonView, SignOuts } from '../../api/types'
import { formatDateTime, formatFullDate } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** The corrections of a resident's record, and the times that they were signed out. */
const props = defineProps<{ person: PersonView }>()

const corrections = shallowRef<CorrectionPage['items']>([])
const signOuts = shallowRef<SignOuts['items']>([])
watch(
  () => props.person,
  async ({ person_id }) => {
    const [correctionPage, signOutPage] = await Promise.all([
      api.get(url('/people/{person_id}/corrections', { person_id })).catch(() => null),
      api.get(url('/people/{person_id}/sign-outs', { person_id })).catch(() => null),
    ])
    corrections.value = correctionPage?.items ?? []
    signOuts.value = signOutPage?.items ?? []
  },
  { immediate: true },
)

function describeEarlier(earlier: EarlierValue): string {
  if (earlier.field === 'facts') return t.factsChanged
  const label = t.fields[earlier.field] ?? earlier.field
  const value = formatOldValue(earlier)
  return value ? t.was(label, value) : t.entered(label)
}

function formatOldValue({ field, value, place }: EarlierValue): string {
  if (place) return localized(place)
  if (!value) return ''
  if (field === 'relation') return t.relations[value] ?? value
  return /^\d{4}-\d\d-\d\d$/.test(value) ? formatFullDate(value) : value
}
</script>

<template>
  <PageSection v-if="corrections.length" :heading="t.history">
    <ol class="register-log">
      <li v-for="each in corrections" :key="each.at">
        <p v-for="earlier in each.earlier" :key="earlier.field">{{ describeEarlier(earlier) }}</p>
        <MetaLine :parts="[formatDateTime(each.at), localized(each.stock_reason) || each.reason]" />
      </li>
    </ol>
  </PageSection>
  <PageSection v-if="signOuts.length" :heading="t.signOuts">
    <ol class="register-log">
      <li v-for="each in signOuts" :key="each.at">
        <p>{{ t.signOutCauses[each.cause] }}</p>
        <MetaLine :parts="[formatDateTime(each.at), each.name]" />
      </li>
    </ol>
  </PageSection>
</template>
