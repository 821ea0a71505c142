<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import type { CaseView } from '../../api/types'
import { procedureOf } from '../../district/procedures/procedureOf'
import { isStaff } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import ProgressButton from '../../ui/progress/ProgressButton.vue'
import { useCase } from '../view/state'
import { t } from './words'

/** Lets staff copy a case's progress for a residents' chat group, if it is about a public place and is no incident. */
const props = defineProps<{ view: CaseView }>()
const { names } = useCase()

const isOffered = computed(() => {
  const { view } = props
  const isPrivate = view.confidential || view.restriction?.audience || view.kept_for || procedureOf(view) !== 'repair'
  const isPublic = view.traits?.flags?.includes('publishable') && !isPrivate
  return isStaff() && isPublic && view.state in t.states && !view.incident_id
})
const publicList = useQuery(() => '/public-categories').data
/**
 * The subject of the public line. It omits the address, which may name a flat. It names the building only for a case on
 * the public list, because a building may be a single home.
 */
const subject = computed(() => {
  const { building, grid, category, updated_at: at } = props.view
  const isListed = publicList.value?.categories?.includes(category!)
  return `${names.place((isListed && building?.code) || grid, at)} ${names.category(category!, at)}`
})
/** The lead department, unless the case is waiting for the centre. */
const lead = computed(() => {
  const { lead: code, state, waits_for: waitsFor, updated_at: at } = props.view
  return code && !(state === 'classified' && waitsFor) ? names.department(code, at) : ''
})
const outlook = computed(() => {
  const { state, due_at: due, waits_for: waitsFor } = props.view
  if (!due || waitsFor || !['classified', 'in_progress'].includes(state)) return ''
  return (isPast(due) ? t.overdue : t.due)(formatDateTime(due))
})
</script>

<template>
  <ProgressButton
    v-if="isOffered"
    :subject="subject"
    :state="[t.states[view.state]!]"
    :lead="lead"
    :outlook="outlook"
    :number="view.number"
  />
</template>
