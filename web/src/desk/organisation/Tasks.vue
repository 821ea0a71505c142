<script setup lang="ts">
import { computed } from 'vue'
import { read, readList } from '../../api/answers'
import { url } from '../../api/routes'
import { localDay } from '../../api/time'
import { account, isOffered } from '../../shell/session'
import Listing from '../../ui/Listing.vue'
import { dayOf } from '../../words/time'
import { nameOf } from '../../words/words'
import { communities, nameOfCode } from '../queue/names'
import { useStepDialog, yuan } from './stepDialog'
import { t } from './words'

/** 费随事转: the tasks that one's department has given to communities, each with its money. */
const own = account.value?.department ?? ''
const list = read(() => '/tasks/entry-list').answer
const reading = readList(url('/tasks', { department: own }))
const allowed = computed(() => list.value?.items.filter(({ departments }) => departments.includes(own)) ?? [])
const option = (each: { code: string; name_zh: string; name_en: string }) => ({ value: each.code, label: nameOf(each) })
const { ask } = useStepDialog()

const propose = () =>
  ask({
    title: t.propose,
    path: '/tasks',
    fields: [
      {
        name: 'community',
        label: t.community,
        kind: 'one',
        options: communities.value.filter(each => isOffered(each) && !each.street_office).map(option),
      },
      { name: 'item', label: t.item, kind: 'one', options: allowed.value.map(option) },
      { name: 'text', label: t.text, kind: 'text' },
      { name: 'due_on', label: t.dueOn, kind: 'date' },
      { name: 'funding_fen', label: t.amount, kind: 'yuan' },
      { name: 'funding_on', label: t.fundingOn, kind: 'date', value: localDay(30) },
    ],
  })
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <div><h2>{{ t.parts.tasks }}</h2><p class="soft">{{ t.proposeHow }}</p></div>
      <button v-if="allowed.length" type="button" class="button main" @click="propose">{{ t.propose }}</button>
    </header>
    <Listing :reading="reading" :empty="!reading.answer.value?.items.length" :nothing="t.noTasks">
      <ul class="stack">
        <li v-for="each in reading.answer.value?.items" :key="each.task_id" class="card">
          <p>{{ each.text }} <span v-if="each.paused" class="tag bad">{{ t.late }} · {{ t.paused }}</span></p>
          <p class="soft">{{ nameOfCode(each.community) }} · {{ t.dueOn }} {{ dayOf(each.due_on) }} · {{ t.amount }} {{ yuan(each.funding_fen) }}</p>
        </li>
      </ul>
    </Listing>
  </div>
</template>
