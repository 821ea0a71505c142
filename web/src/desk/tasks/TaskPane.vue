<script setup lang="ts">
import { computed, ref } from 'vue'
import { useQuery } from '../../api/query'
import type { Todo } from '../../api/types'
import { readNames } from '../../district/names'
import { hasRole } from '../../session/session'
import { useStepTaken } from '../../steps/taken'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import { stepsOf, type TaskStep } from './task'
import TaskDetails from './TaskDetails.vue'
import TaskState from './TaskState.vue'
import TaskStepForm from './TaskStepForm.vue'
import { t } from './words'

/** 委托事项: a task for the community to do, or a disputed one for the district to rule on. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string] }>()
const reportStep = useStepTaken()

/** After any other step the task still waits for the user. */
const LAST_STEPS: TaskStep[] = ['reportDone', 'dispute', 'rule']

void readNames()
const forDistrict = computed(() => todo.kind === 'task_dispute')
const query = useQuery(() => (forDistrict.value ? '/tasks/disputed' : '/tasks/own'))
const entryList = useQuery(() => '/tasks/entry-list').data
const task = computed(() => query.data.value?.items.find(({ task_id: id }) => id === todo.subject_id))
const item = computed(() => entryList.value?.items.find(({ code }) => code === task.value?.item))
const steps = computed(() => (task.value ? stepsOf(task.value, forDistrict.value) : []))
const step = ref<TaskStep>()

function onDone() {
  if (LAST_STEPS.includes(step.value!)) emit('done', t.recorded)
  else reportStep()
  step.value = undefined
}
</script>

<template>
  <Listing :query="query" :empty="!task" :empty-text="t.gone">
    <PageLayout v-if="task" :heading="task.text" narrow>
      <template #above>
        <Tag>{{ t.title }}</Tag>
        <TaskState :task="task" />
      </template>
      <PageSection v-if="step" :key="step" class="card" :heading="t[step]">
        <template #end>
          <button type="button" class="button plain" @click="step = undefined">{{ t.close }}</button>
        </template>
        <TaskStepForm :task="task" :step="step" :item="item" @done="onDone" />
      </PageSection>
      <div class="stack"><TaskDetails :task="task" :item="item" :for-district="forDistrict" /></div>
      <template v-if="!step && steps.length" #bar>
        <ActionBar :label="t.title">
          <button
            v-for="(each, index) in steps"
            :key="each"
            type="button"
            class="button"
            :class="{ main: index === 0 && each !== 'restart' }"
            @click="step = each"
          >
            {{ t[each] }}
          </button>
          <a v-if="task.canvass_id && hasRole('clerk')" class="button" :href="`/desk/canvasses#${task.canvass_id}`">
            {{ t.progress }}
          </a>
        </ActionBar>
      </template>
    </PageLayout>
  </Listing>
</template>
