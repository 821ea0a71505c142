<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { prepareUpload } from '../media/photo'
import { type MediaFile } from '../storage/store'
import ErrorMessage from '../ui/ErrorMessage.vue'
import { words } from '../words/words'
import { t } from './words'

/** A file picker and drop zone for photos, videos and documents. */
defineProps<{ id: string }>()
const attachments = defineModel<MediaFile[]>({ required: true })

const MAX_FILES = 20
const KB = 1024
const isPreparing = ref(false)
const errors = ref<string[]>([])
const isDragOver = ref(false)

let queue: Promise<void> = Promise.resolve()

/** Add files in the order in which they were chosen, however long each takes. */
function queueFiles(picked: FileList | null | undefined): Promise<void> {
  const chosen = [...(picked ?? [])]
  queue = queue.catch(() => {}).then(() => prepareFiles(chosen))
  return queue
}

async function prepareFiles(picked: File[]) {
  isPreparing.value = true
  errors.value = []
  try {
    for (const [index, file] of picked.entries()) {
      if (attachments.value.length >= MAX_FILES) {
        errors.value.push(words.tooManyFiles(MAX_FILES, picked.length - index))
        break
      }
      const takesDocuments = true
      const attachment = await prepareUpload(file, takesDocuments)
      if (typeof attachment === 'string') errors.value.push(attachment)
      else attachments.value = [...attachments.value, attachment]
      await nextTick()
    }
  } finally {
    isPreparing.value = false
  }
}

async function onChange(event: Event) {
  const input = event.target as HTMLInputElement
  await queueFiles(input.files)
  input.value = ''
}

function onDrop(event: DragEvent) {
  isDragOver.value = false
  void queueFiles(event.dataTransfer?.files)
}

/** Return the name of a file's format. An empty type counts as Word, because browsers give WPS files none. */
const formatName = (type: string): string =>
  /word|wps|works|octet|^$/.test(type) ? t.wordFile : type.split('/').pop()!.toUpperCase()
const describeFile = ({ type, size }: MediaFile): string => `${formatName(type)} · ${Math.ceil(size / KB)} KB`
</script>

<template>
  <div>
    <ul v-if="attachments.length">
      <li v-for="attachment in attachments" :key="attachment.key">
        <img v-if="attachment.preview" :src="attachment.preview" alt="" />
        <span>{{ describeFile(attachment) }}</span>
        <button
          type="button"
          class="button plain"
          :aria-label="t.remove(describeFile(attachment))"
          @click="attachments = attachments.filter(({ key }) => key !== attachment.key)"
        >
          ×
        </button>
      </li>
    </ul>
    <label
      v-if="attachments.length < MAX_FILES"
      class="drop"
      :class="{ over: isDragOver }"
      @dragover.prevent="isDragOver = true"
      @dragleave="isDragOver = false"
      @drop.prevent="onDrop"
    >
      {{ isPreparing ? t.sending : t.addFiles }}
      <input
        :id="id"
        class="unseen"
        type="file"
        accept="image/*,video/*,application/pdf,.docx,.doc,.wps"
        multiple
        :disabled="isPreparing"
        @change="onChange"
      />
    </label>
    <ErrorMessage v-for="error in errors" :key="error" :error="error" />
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
