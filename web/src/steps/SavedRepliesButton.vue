<script setup lang="ts">
import { ref } from 'vue'
import Sheet from '../ui/Sheet.vue'
import ReplyList from './ReplyList.vue'
import { t } from './words'

/** 常用语: a button that appends a saved reply to the text. */
const text = defineModel<string>({ required: true })
const isOpen = ref(false)

function appendReply(reply: string) {
  text.value = [text.value.trimEnd(), reply].filter(Boolean).join('\n')
  isOpen.value = false
}
</script>

<template>
  <button type="button" class="button plain" aria-haspopup="dialog" @click="isOpen = true">{{ t.replies }}</button>
  <Sheet v-model="isOpen" :title="t.replies"><ReplyList :text="text" @chosen="appendReply" /></Sheet>
</template>

<style scoped>
.button {
  padding: 0;
  justify-self: start;
}
</style>
