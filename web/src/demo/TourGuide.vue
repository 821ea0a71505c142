<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { signedOut } from '../api/call'
import { path } from '../router/router'
import { account } from '../session/session'
import { words } from '../words/words'
import { fillExample } from './example'
import { refreshStage, stage } from './progress'
import { isActor, type Stage } from './stage'
import { t } from './words'

/** Says where the visitor's case stands and what to do next. The visitor does it on the real page below. */
defineProps<{ busy: boolean }>()
const emit = defineEmits<{ open: [stage: Stage]; restart: [] }>()

const REFRESH_MS = 1500

const task = computed(() => stage.value?.task ?? '')
const isInRole = computed(() => !!stage.value && isActor(account.value, stage.value) && !signedOut.value)
const isOnPage = computed(() => isInRole.value && path.value === stage.value?.address)
const instruction = computed(() => t.instructions[task.value])
const hasRefreshFailed = ref(false)
const lacksForm = ref(false)

const refreshing = useAction()
function refresh() {
  if (document.hidden || task.value === 'done') return
  void refreshing.run(
    () => refreshStage().then(() => (hasRefreshFailed.value = false)),
    () => (hasRefreshFailed.value = true),
  )
}
refresh()
const timer = setInterval(refresh, REFRESH_MS)
onScopeDispose(() => clearInterval(timer))

// On a phone the guide has scrolled away by the time a step is done.
watch(task, (_next, last) => {
  lacksForm.value = false
  if (last) scrollTo(0, 0)
})

const restart = () => (['done', 'left'].includes(task.value) || confirm(t.reallyAgain)) && emit('restart')

async function fillFormWithExample() {
  const isLampLit = task.value !== 'report'
  const hasForm = await fillExample(t.examples[task.value]!, isLampLit)
  lacksForm.value = !hasForm
}
</script>

<template>
  <div class="guide">
    <ol>
      <li
        v-for="(name, index) in words.steps"
        :key="name"
        :class="{ reached: index < (stage?.step ?? 0) }"
        :aria-current="index + 1 === stage?.step ? 'step' : undefined"
      >
        {{ name }}
      </li>
    </ol>
    <p role="status">
      {{ hasRefreshFailed ? t.unreadable : stage ? t.tasks[stage.task] : t.waiting }}
      <strong v-if="isOnPage && !hasRefreshFailed">{{ lacksForm ? t.openFormFirst : '' }} {{ instruction }}</strong>
    </p>
    <div class="buttons">
      <button
        v-if="stage && instruction && !isOnPage"
        type="button"
        class="button main"
        :disabled="busy"
        @click="emit('open', stage)"
      >
        {{ isInRole ? t.openPage : t.continueAs(words.roles[stage.role]!) }}
      </button>
      <button v-else-if="t.examples[task]" type="button" class="button main" @click="fillFormWithExample">
        {{ t.fill }}
      </button>
      <button v-if="task !== 'report'" type="button" class="button plain" :disabled="busy" @click="restart">
        {{ t.again }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.guide {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2) var(--gap-6);
  padding: var(--gap-2) 0;
}
ol {
  display: flex;
  flex: 1 1 20rem;
  gap: var(--gap-1);
  font-size: min(0.8125rem, 3.6vw);
}
li {
  flex: 1;
  border-top: 4px solid var(--map-2);
  color: var(--ink-soft);
  text-align: center;
}
.reached {
  border-color: var(--river);
}
[aria-current] {
  color: var(--river-deep);
  font-weight: 700;
}
p {
  flex: 100 1 20rem;
}
strong {
  display: block;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.button {
  min-height: 2.5rem;
  padding: 0 var(--gap-3);
  font-size: inherit;
}
</style>
