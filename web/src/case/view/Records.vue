<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { hasDesk } from '../../router/router'
import { hasRole } from '../../session/session'
import { isFromMergedReport } from '../pictures'
import { useCase } from './state'

// What follows a case's timeline: the reports merged into it, internal notes and erasures.

const MergedReports = defineAsyncComponent(() => import('../MergedReports.vue'))
const Notes = defineAsyncComponent(() => import('../Notes.vue'))
const Erasures = defineAsyncComponent(() => import('../erasure/Erasures.vue'))

const ERASING_ROLES = ['dispatcher', 'inspector', 'clerk', 'committee', 'hotline', 'archivist'] as const

const { view, order, caseId, names, files, isPhone, isCaseStaff } = useCase()
/** Internal notes show to desk staff, and to a grid worker who must tell the centre what they found at a danger. */
const showsNotes = computed(
  () => isCaseStaff && (!isPhone || hasDesk.value || (hasRole('grid_worker') && !!view.value?.danger)),
)
const showsErasures = !order.value && ERASING_ROLES.some(role => hasRole(role))
const erasableFiles = computed(() =>
  files.value.filter(file => view.value?.evidence.some(({ media_id }) => media_id === file.media_id)),
)
</script>

<template>
  <MergedReports
    v-if="view?.merged_count"
    :view="view"
    :files="files.filter(each => isFromMergedReport(each, view))"
    :names="names"
    :class="{ card: isPhone }"
  />
  <Notes v-if="showsNotes" :case-id="caseId" :class="{ card: isPhone }" />
  <Erasures
    v-if="showsErasures && view && !view.withheld"
    :case-id="caseId"
    :files="erasableFiles"
    :class="{ card: isPhone }"
  />
</template>
