<script setup lang="ts">
import { ref, watch } from 'vue'
import { refreshAll } from '../../api/answers'
import type { EvidenceFile } from '../../api/types'
import { t } from './words'

/** One recording of a case. */
const props = defineProps<{ file: EvidenceFile; number: number }>()

/** Each reading of the case brings a new link, which must not interrupt whoever listens. It replaces one that has expired. */
const address = ref(props.file.url!)
const player = ref<HTMLAudioElement>()
const hasFailed = ref(false)
watch(
  () => props.file.url,
  url => hasFailed.value && (address.value = url!),
)

function failed() {
  if (!hasFailed.value) refreshAll()
  hasFailed.value = true
}
</script>

<template>
  <div class="player">
    <span class="soft">{{ t.recording(number) }} · {{ t.seconds(Math.max(1, Math.round((file.duration_ms ?? 0) / 1000))) }}</span>
    <audio ref="player" class="unprinted" :src="address" :aria-label="t.recording(number)" controls preload="metadata" @error="failed" @loadedmetadata="hasFailed = false" />
    <button v-if="hasFailed" type="button" class="button plain unprinted" @click="player!.load()">{{ t.cannotPlay }}</button>
  </div>
</template>

<style scoped>
.player {
  display: grid;
  gap: var(--gap-1);
}
audio {
  width: 100%;
  max-width: 28rem;
}
</style>
