<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { refreshAll, useQuery } from '../../api/query'
import type { OwnTask } from '../../api/types'
import { readNames } from '../../district/names'
import { useChoice } from '../../router/choice'
import { account, hasRole } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import Frame from '../Frame.vue'
import ProposalForm from './ProposalForm.vue'
import TaskCard from './TaskCard.vue'
import { type TaskStep } from './task'
import TaskStepForm from './TaskStepForm.vue'
import { t } from './words'

// 委托事项: the tasks of the user's department or community, and for the district the disputed ones.

const ownDepartment = account.value?.department ?? ''
const hasOwnTasks = ['department', 'committee', 'clerk'].some(hasRole)
// One account can both give tasks and rule on them.
const sections = [
  ...(hasRole('dispatcher') || hasRole('inspector')
    ? [{ forDistrict: true, query: useQuery(() => '/tasks/disputed') }]
    : []),
  ...(hasOwnTasks ? [{ forDistrict: false, query: useQuery(() => '/tasks/own') }] : []),
]
const entryList = useQuery(() => '/tasks/entry-list').data
const ownItems = computed(
  () => entryList.value?.items.filter(({ departments }) => departments.includes(ownDepartment)) ?? [],
)
const isProposing = ref(false)
const opened = shallowRef<{ step: TaskStep; task: OwnTask } | null>(null)
const itemOf = (task: OwnTask) => entryList.value?.items.find(({ code }) => code === task.item)
/** The hash has the task that a message is about. */
const { chosen } = useChoice()
const isChosen = (task: OwnTask) => task.task_id === chosen.value
const putChosenFirst = (tasks: OwnTask[] = []) => [...tasks.filter(isChosen), ...tasks.filter(each => !isChosen(each))]
void readNames(/* force */ true)

function onDone() {
  isProposing.value = false
  opened.value = null
  refreshAll()
}
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title">
      <template #meta>{{ ownDepartment ? t.proposeHow : hasOwnTasks ? t.tasksHow : t.ruleHow }}</template>
      <template v-if="ownItems.length" #buttons>
        <button type="button" class="button main" @click="isProposing = true">{{ t.propose }}</button>
      </template>
      <Listing
        v-for="({ query, forDistrict }, index) in sections"
        :key="index"
        :query="query"
        :empty="!query.data.value?.items.length"
        :empty-text="forDistrict ? t.noDisputes : t.noTasks"
      >
        <ul class="stack">
          <TaskCard
            v-for="task in putChosenFirst(query.data.value?.items)"
            :key="task.task_id"
            :aria-current="isChosen(task) || undefined"
            :task="task"
            :item="itemOf(task)"
            :for-district="forDistrict"
            @step="opened = { step: $event, task }"
          />
        </ul>
      </Listing>
    </PageLayout>
    <Sheet v-model="isProposing" :title="t.propose">
      <ProposalForm v-if="isProposing" :items="ownItems" @done="onDone" />
    </Sheet>
    <Sheet :model-value="!!opened" :title="opened ? t[opened.step] : ''" @update:model-value="opened = null">
      <div v-if="opened" class="stack">
        <p class="soft">{{ opened.task.text }}</p>
        <TaskStepForm :task="opened.task" :step="opened.step" :item="itemOf(opened.task)" @done="onDone" />
      </div>
    </Sheet>
  </Frame>
</template>
