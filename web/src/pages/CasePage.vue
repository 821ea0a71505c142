<script setup lang="ts">
import { computed, type Component } from 'vue'
import { useQuery } from '../api/query'
import { url } from '../api/routes'
import { firstSentence } from '../case/course'
import { caseTitle } from '../district/caseTitle'
import { preloadComponent } from '../lib/preload'
import { useChoice } from '../router/choice'
import { hasDesk, id, wideScreen } from '../router/router'
import Listing from '../ui/Listing.vue'
import PageFrame from './PageFrame.vue'

// A case's own page, which can be linked to and printed.

const caseId = id.value
const isAtDesk = hasDesk.value && wideScreen.matches
const Case = preloadComponent<Component>(() =>
  isAtDesk ? import('../case/Case.vue') : import('../case/PhoneCase.vue'),
)
const caseQuery = useQuery(() => url('/cases/{case_id}', { case_id: caseId }))
const caseView = caseQuery.data
const title = computed(() => (caseView.value ? firstSentence(caseTitle(caseView.value.text, caseView.value)) : ''))
/** The open step is stored in the URL. */
const { chosen, choose } = useChoice()
</script>

<template>
  <PageFrame :desk="isAtDesk" :title="title" :back="hasDesk ? '/' : '/records'">
    <Listing :query="caseQuery" :empty="false" empty-text="">
      <Case v-if="caseView" :view="caseView" :step="chosen" @update:step="choose" />
    </Listing>
  </PageFrame>
</template>
