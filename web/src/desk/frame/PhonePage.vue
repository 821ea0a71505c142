<script setup lang="ts">
import PageLayout from '../../ui/layout/PageLayout.vue'
import { words } from '../../words/words'
import Frame from '../Frame.vue'

/** Shows a page that was written for a phone in the desk's frame. The page brings its own heading. */
defineProps<{ back?: string | undefined; wide?: boolean }>()
</script>

<template>
  <Frame>
    <PageLayout :narrow="!wide">
      <div class="phone-page">
        <p v-if="back && back !== '/'" class="unprinted">
          <a :href="back">{{ words.back }}</a>
        </p>
        <slot />
      </div>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.phone-page > p:first-child,
.phone-page > :deep(h1) {
  margin-bottom: var(--gap-3);
}
</style>
