<script setup lang="ts">
import { inChinese, setLanguage, words } from '../words/words'
import { isElder, setElder } from './elder'
</script>

<template>
  <p class="comfort">
    <button type="button" class="button plain" @click="setElder(!isElder)">
      {{ isElder ? words.leaveElderMode : words.elderMode }}
    </button>
    <button
      type="button"
      class="button plain"
      :lang="inChinese() ? 'en' : 'zh-CN'"
      @click="setLanguage(inChinese() ? 'en' : 'zh-CN')"
    >
      {{ words.otherLanguage }}
    </button>
  </p>
</template>

<style scoped>
.comfort {
  display: flex;
  flex-wrap: wrap;
  justify-content: end;
}
</style>
