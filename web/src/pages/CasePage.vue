<script setup lang="ts">
import { computed, defineAsyncComponent, provide, ref, type Component } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { allows } from '../api/steps'
import { firstSentence } from '../case/course'
import { caseTitle } from '../district/caseTitle'
import { hasOwnWords } from '../district/procedures/procedureOf'
import { preloadComponent } from '../lib/preload'
import { ASKED_AT, unseenSince } from '../outbox/unseen'
import { useChoice } from '../router/choice'
import { hasDesk, id, wideScreen } from '../router/router'
import { account, hasRole } from '../session/session'
import Listing from '../ui/Listing.vue'
import PageFrame from './PageFrame.vue'

// A case's own page, which can be linked to and printed.

const caseId = id.value
const isAtDesk = hasDesk.value && wideScreen.matches
const isResident = hasRole('resident') && !hasRole('grid_worker') && !hasDesk.value
const Case = preloadComponent<Component>(() => {
  if (isResident) return import('../phone/case/ResidentCase.vue')
  return isAtDesk ? import('../case/Case.vue') : import('../case/PhoneCase.vue')
})
const caseQuery = useQuery(() => url('/cases/{case_id}', { case_id: caseId }))
provide(ASKED_AT, caseQuery.at)
const caseView = caseQuery.data
const title = computed(() =>
  caseView.value ? firstSentence(caseTitle(caseView.value.excerpt || caseView.value.text, caseView.value)) : '',
)
/** The open step is stored in the URL. */
const { chosen, choose } = useChoice()

const CheckPage = defineAsyncComponent(() => import('../phone/round/CheckPage.vue'))
const PrivateMatters = defineAsyncComponent(() => import('../signin/window/PrivateMatters.vue'))
const showsDetails = ref(false)
/** A case that waits for a grid worker's check on site opens on its form. */
const opensOnCheck = computed(() => {
  const view = caseView.value
  const isChecked = unseenSince(caseQuery.at.value).some(
    each => each.caseId === caseId && ['check', 'failCheck'].includes(each.kind),
  )
  const isToCheck = !!view && hasRole('grid_worker') && allows(view, 'pass_check') && !hasOwnWords(view)
  return isToCheck && !isChecked && !isAtDesk && !chosen.value && !showsDetails.value
})
</script>

<template>
  <CheckPage v-if="opensOnCheck" :view="caseView!" @details="showsDetails = true" />
  <Case v-else-if="isResident && caseView" :view="caseView" :step="chosen" @update:step="choose">
    <Listing :query="caseQuery" :empty="false" empty-text="" />
  </Case>
  <PageFrame v-else :desk="isAtDesk" :title="title" :back="hasDesk ? '/' : '/records'">
    <Listing :query="caseQuery" :empty="false" empty-text="">
      <Case v-if="caseView" :view="caseView" :step="chosen" @update:step="choose" />
    </Listing>
    <PrivateMatters v-if="account?.shares_number && caseQuery.error.value" />
  </PageFrame>
</template>
