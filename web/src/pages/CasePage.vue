<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../api/answers'
import { url } from '../api/routes'
import Case from '../case/Case.vue'
import { titleOf } from '../case/course'
import { caseTitle } from '../district/title'
import { useChoice } from '../router/choice'
import { hasDesk, id, wide } from '../router/router'
import Listing from '../ui/Listing.vue'
import PageFrame from './PageFrame.vue'

/** 案件: the address of a case, which can be sent as a link and printed. */
const of = id.value
const desk = hasDesk.value && wide.matches
const found = read(() => url('/cases/{case_id}', { case_id: of }))
const view = found.answer
const title = computed(() => (view.value ? titleOf(caseTitle(view.value.text, view.value.category)) : ''))
/** The step whose form is open stays in the address. */
const { chosen, choose } = useChoice()
</script>

<template>
  <PageFrame :desk="desk" :title="title" :back="hasDesk ? '/' : '/records'">
    <Listing :reading="found" :empty="false" nothing="">
      <Case v-if="view" :view="view" :layout="desk ? 'desk' : 'phone'" :step="chosen" @update:step="choose" />
    </Listing>
  </PageFrame>
</template>
