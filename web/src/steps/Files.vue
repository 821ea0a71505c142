<script setup lang="ts">
import ErrorMessage from '../ui/ErrorMessage.vue'
import { nextTick, ref } from 'vue'
import { prepare } from '../media/photo'
import { type MediaFile } from '../storage/store'
import { words } from '../words/words'
import { t } from './words'

/** Photos, videos and PDF files: chosen, or dropped here. */
defineProps<{ id: string }>()
const shots = defineModel<MediaFile[]>({ required: true })

const MOST = 20
const KB = 1024
const preparing = ref(false)
const refusals = ref<string[]>([])
const isOver = ref(false)

let adding: Promise<void> = Promise.resolve()

/** Add files in the order in which they were chosen, however long each takes. */
function add(files: FileList | null | undefined): Promise<void> {
  const chosen = [...(files ?? [])]
  adding = adding.catch(() => {}).then(() => addAll(chosen))
  return adding
}

async function addAll(files: File[]) {
  preparing.value = true
  refusals.value = []
  try {
    for (const [index, file] of files.entries()) {
      if (shots.value.length >= MOST) return void refusals.value.push(words.tooManyFiles(MOST, files.length - index))
      const shot = await prepare(file, true)
      if (typeof shot === 'string') refusals.value.push(shot)
      else shots.value = [...shots.value, shot]
      await nextTick()
    }
  } finally {
    preparing.value = false
  }
}

async function choose(event: Event) {
  const input = event.target as HTMLInputElement
  await add(input.files)
  input.value = ''
}

function drop(event: DragEvent) {
  isOver.value = false
  void add(event.dataTransfer?.files)
}

const nameOf = ({ type, size }: MediaFile): string =>
  `${type.split('/').pop()!.toUpperCase()} · ${Math.ceil(size / KB)} KB`
</script>

<template>
  <div>
    <ul v-if="shots.length">
      <li v-for="shot in shots" :key="shot.key">
        <img v-if="shot.preview" :src="shot.preview" alt="">
        <span>{{ nameOf(shot) }}</span>
        <button type="button" class="button plain" :aria-label="t.remove(nameOf(shot))" @click="shots = shots.filter(({ key }) => key !== shot.key)">×</button>
      </li>
    </ul>
    <label v-if="shots.length < MOST" class="drop" :class="{ over: isOver }" @dragover.prevent="isOver = true" @dragleave="isOver = false" @drop.prevent="drop">
      {{ preparing ? t.sending : t.addFiles }}
      <input :id="id" class="unseen" type="file" accept="image/*,video/*,application/pdf" multiple :disabled="preparing" @change="choose">
    </label>
    <ErrorMessage v-for="error in refusals" :key="error" :error="error" />
  </div>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-1);
  margin-bottom: var(--gap-2);
}
li {
  display: flex;
  align-items: center;
  gap: var(--gap-3);
}
li span {
  flex: 1;
  font-variant-numeric: tabular-nums;
}
img {
  width: 3rem;
  height: 2.25rem;
  border-radius: 4px;
  object-fit: cover;
}
.drop {
  display: grid;
  min-height: 3.5rem;
  border: 1px dashed var(--edge);
  border-radius: var(--round);
  color: var(--river);
  cursor: pointer;
  place-items: center;
}
.drop:hover,
.over {
  background: var(--river-pale);
}
.drop:focus-within {
  outline: 3px solid var(--river);
  outline-offset: 2px;
}
</style>
