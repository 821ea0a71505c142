<script setup lang="ts">
import { ref, watch } from 'vue'
import { refreshAll } from '../../api/query'
import type { EvidenceFile } from '../../api/types'
import { t } from './words'

/** One recording of a case. */
const props = defineProps<{ file: EvidenceFile; number: number }>()

/** The URL being played. A newly signed one replaces it only after an error, so that playback is not interrupted. */
const sourceUrl = ref(props.file.url!)
const player = ref<HTMLAudioElement>()
const hasFailed = ref(false)
watch(
  () => props.file.url,
  url => {
    if (hasFailed.value) sourceUrl.value = url!
  },
)

function onError() {
  if (!hasFailed.value) refreshAll()
  hasFailed.value = true
}
</script>

<template>
  <div class="player">
    <span class="soft">
      {{ t.recording(number) }} · {{ t.seconds(Math.max(1, Math.round((file.duration_ms ?? 0) / 1000))) }}
    </span>
    <audio
      ref="player"
      class="unprinted"
      :src="sourceUrl"
      :aria-label="t.recording(number)"
      controls
      preload="metadata"
      @error="onError"
      @loadedmetadata="hasFailed = false"
    />
    <button v-if="hasFailed" type="button" class="button plain unprinted" @click="player!.load()">
      {{ t.cannotPlay }}
    </button>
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
