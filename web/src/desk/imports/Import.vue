<script setup lang="ts">
import { onUnmounted, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { href, url } from '../../api/routes'
import { hasRole, reloadReferenceData } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { begin, checked, doing, follow, isLost, isUnanswered, job, leave, recall, type ImportFile } from './job'
import Result from './Result.vue'
import { t } from './words'

/** A whole table of people or flats: checked first, then imported while one may do something else. */
const emit = defineEmits<{ saved: [] }>()
const file = ref<File>()
const kind = ref('persons')
const correct = ref(false)
const isReady = ref(false)
const sending = useAction()
let isWatched = true
onUnmounted(() => (isWatched = false))

const watchIt = () => follow(() => isWatched)
void recall().then(() => {
  isReady.value = true
  void watchIt()
})

watch(doing, (state, before) => {
  if (!isReady.value || state || !before || job.value?.state !== 'done' || job.value.dry_run) return
  // The place picker offers the new buildings at once.
  if (job.value.new_places) void reloadReferenceData()
  emit('saved')
})

function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  sending.error = ''
}

async function send(chosen: ImportFile, how: { dry_run: boolean; skip_faulty: boolean }) {
  await sending.run(async () => {
    await begin(chosen, how)
    void watchIt()
  })
}

async function check() {
  const { name, lastModified } = file.value!
  const bytes = await file.value!.arrayBuffer().catch(() => null)
  if (!bytes) return void (sending.error = t.changedFile)
  // The right rows are counted although others have errors.
  await send(
    { file: new File([bytes], name, { lastModified }), kind: kind.value, correct: correct.value },
    { dry_run: true, skip_faulty: true },
  )
}

const take = () => send(checked.value!, { dry_run: false, skip_faulty: !!job.value!.faulty })

function another() {
  file.value = undefined
  sending.error = ''
  void leave()
}
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ t.title }}</h2>
      <p class="soft">{{ t.start }}</p>
    </header>
    <p v-if="!isReady">{{ words.loading }}</p>
    <section v-else-if="doing" class="way">
      <div role="status"><h3>{{ t.states[doing] }}</h3></div>
      <progress :value="job?.handled" :max="job?.rows || 1" :aria-label="t.states[doing]" />
      <p v-if="job">{{ t.handled(job.handled, job.rows) }}</p>
      <p v-if="isLost" class="fault">{{ t.lost }}</p>
      <p class="soft">{{ t.leave }}</p>
    </section>
    <Result v-else-if="job" :job="job" :file="checked?.file.name" :busy="sending.busy" :is-unanswered="isUnanswered" :fault="sending.error" @take="take" @another="another" />
    <form v-else @submit.prevent="check">
      <fieldset>
        <legend class="label">{{ t.kind }}</legend>
        <div class="choice">
          <label v-for="(name, value) in t.kinds" :key="value"><input v-model="kind" class="unseen" type="radio" name="kind" :value="value"><span class="button">{{ name }}</span></label>
        </div>
      </fieldset>
      <div class="field">
        <label for="file">{{ t.file }}</label>
        <input id="file" class="input" type="file" required aria-describedby="file-how" @change="choose">
        <p id="file-how" class="soft">{{ t.fileHow }} {{ t.needed[kind] }}</p>
        <p><a :href="href(url('/people/import-samples/{kind}', { kind }))" download>{{ t.sample }}</a></p>
      </div>
      <label v-if="kind === 'persons' && (hasRole('clerk') || hasRole('committee'))" class="tick"><input v-model="correct" type="checkbox"><span>{{ t.correct }}<small class="soft">{{ t.correctHow }}</small></span></label>
      <ErrorMessage :error="sending.error" />
      <div class="check">
        <button class="button main" :disabled="sending.busy">{{ sending.busy ? t.sending : t.check }}</button>
        <p class="soft">{{ t.checkHow }}</p>
      </div>
    </form>
  </article>
</template>

<style scoped>
.way {
  display: grid;
  gap: var(--gap-3);
}
.check {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2) var(--gap-3);
}
progress {
  width: 100%;
  height: 0.5rem;
  accent-color: var(--river);
}
</style>
