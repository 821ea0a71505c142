<script setup lang="ts">
import { ref } from 'vue'
import Sheet from '../ui/Sheet.vue'
import ReplyList from './ReplyList.vue'
import { t } from './words'

/** 常用语: put a ready-made text into what is being written. */
const text = defineModel<string>({ required: true })
const open = ref(false)

function add(reply: string) {
  text.value = [text.value.trimEnd(), reply].filter(Boolean).join('\n')
  open.value = false
}
</script>

<template>
  <button type="button" class="button plain" aria-haspopup="dialog" @click="open = true">{{ t.replies }}</button>
  <Sheet v-model="open" :title="t.replies"><ReplyList :text="text" @chosen="add" /></Sheet>
</template>

<style scoped>
.button {
  padding: 0;
  justify-self: start;
}
</style>
